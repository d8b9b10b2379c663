/**
 * Connections, transactions and statements on a data source that may be an application's. Start at {@code JdbcTransactions}.
 * {@code OwnConnections} borrows the connections, and {@code SqlTemplate} runs the frequent queries.
 */
package dev.bookpost.persistence.jdbc;
