/**
 * Tests code that sends emails, without a mail server. A unit test needs no database either:
 *
 * <pre>{@code
 * RecordingGateway gateway = new RecordingGateway();
 * MailOutbox outbox = new InMemoryMailOutbox(gateway, Instant.now());
 * outbox.enqueue(null, OutgoingEmail.to(address).subject("Welcome").text(body));
 * outbox.sendDue();
 * assertEquals("Welcome", gateway.sent().getFirst().content().subject());
 * }</pre>
 *
 * <p>In a Spring Boot test, add {@link RecordEmails} and inject the {@link RecordingGateway}.
 */
package dev.bookpost.testkit;
