/**
 * A transactional email outbox: an email is stored in your database transaction, and sent in the background only if
 * that commits.
 *
 * <pre>{@code
 * JdbcMailOutbox outbox = MailOutbox.builder(dataSource)
 *         .smtp(MailServer.startTls("smtp.example", 587).login(user, password))
 *         .from("hello@shop.example")
 *         .open();
 *
 * try (Connection connection = dataSource.getConnection()) {
 *     connection.setAutoCommit(false);
 *     // your own inserts and updates
 *     outbox.enqueue(connection, OutgoingEmail.to(address).subject("Welcome").text(body));
 *     connection.commit();
 * }
 *
 * outbox.close(); // when the application stops
 * }</pre>
 *
 * <ul>
 *   <li>{@link MailOutboxBuilder} has the options and their defaults.
 *   <li>{@link OutgoingEmail} describes an email, and {@link MailOutbox} enqueues it.
 *   <li>{@link JdbcMailOutbox} lists, retries and discards emails, and {@link OutboxConsole} does so in a browser.
 *   <li>{@link OutboxListener}, {@link OutboxMetrics} and {@link OutboxTracing} report what happens.
 * </ul>
 *
 * <p>The statuses and results are in {@link dev.bookpost.domain.outbox}. The API is what this Javadoc
 * shows, and its records and enums may grow. In this package, arguments and results are never null unless they
 * are marked {@code Nullable}.
 */
package dev.bookpost.outbox;
