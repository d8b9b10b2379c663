/**
 * The queries and conventions that are the same on every database. Each store passes in its own columns, such as
 * {@code ResendTables}, and adds the SQL that differs.
 */
package dev.bookpost.persistence.outbox.sql;
