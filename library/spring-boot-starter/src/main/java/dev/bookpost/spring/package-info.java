/**
 * The Spring Boot starter. It creates the outbox on the application's data source, and sends through the server in
 * {@code spring.mail} or the provider in {@code bookpost.outbox.url}.
 *
 * <p>Inject {@link TransactionalOutbox}, and call it from a {@code @Transactional} method:
 *
 * <pre>{@code
 * members.save(member);
 * outbox.enqueue(OutgoingEmail.to(member.email()).subject("Welcome").text(body));
 * }</pre>
 *
 * <p>With {@code bookpost.outbox.mail-sender=true}, existing calls to {@code JavaMailSender} are enqueued too. A
 * {@link MailOutboxCustomizer} sets the options that no property covers.
 */
package dev.bookpost.spring;
