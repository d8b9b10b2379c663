/**
 * The library's outbox in MySQL, MariaDB and H2. Start at {@code MysqlOutboxStore}. The query that claims emails is in
 * {@code Claims}, and {@code Sql} has what differs between the three.
 */
package dev.bookpost.persistence.outbox.mysql;
