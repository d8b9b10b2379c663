/**
 * The outbox in PostgreSQL. Start at {@code JooqOutboxStore}. The query that claims emails is in {@code ClaimQueries}, and
 * {@code ProgressWriter} settles them.
 */
package dev.bookpost.persistence.outbox.postgres;
