/**
 * Records what happens to an email after a server has accepted it. There are two sources:
 *
 * <ul>
 *   <li>A provider's webhook. Start at {@code ReceiveEventsUseCase}, which reads and authenticates the request.
 *       {@code RecordEventUseCase} then applies each event to its email.
 *   <li>The bounce mailbox, which {@code ReadBouncesUseCase} polls. {@code WatchedMailbox} limits its refused logins.
 * </ul>
 *
 * <p>Both pass bounces and complaints to {@code RecordBounceUseCase}.
 */
package dev.bookpost.application.outbox.bounces;
