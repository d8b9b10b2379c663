/**
 * The statuses and results that the outbox returns. {@link MailGateway}, the interface for a gateway of your own,
 * is in this package too.
 *
 * <h2>The status of an email</h2>
 *
 * <p>A {@link TrackedMail} describes one email to one recipient. Its {@link MailState} is one of these:
 *
 * <ul>
 *   <li>{@code PENDING}: It is queued, scheduled or waiting for a retry.
 *   <li>{@code SENDING}: A process has claimed it, so it is in flight.
 *   <li>{@code PUBLISHED}: It is waiting for a Kafka consumer.
 *   <li>{@code DEAD}: It failed for its {@link Reason}, and is retried only if it is requeued.
 *   <li>{@code SENT}: The provider accepted it. A {@link Delivery} or a {@link Bounce} may tell more later.
 *   <li>{@code WITHDRAWN}: The application cancelled it.
 *   <li>{@code EXPIRED}: It was not sent in time.
 *   <li>{@code DISCARDED}: An operator dropped it, its address is suppressed, or it was dead for the whole retention
 *     period.
 * </ul>
 *
 * <p>The last four are final. {@code attempts} counts only the failures that count toward the limit, and {@code log}
 * has the last ten {@link Attempt}s, oldest first, each with the reply's code, or 0 if there was none.
 * {@code uncertain} means that an attempt may have delivered the email although no reply said so. Your reference is in
 * {@code referenceText}, and {@code reference} is a UUID derived from it.
 *
 * <h2>The state of the queue</h2>
 *
 * <p>{@link Stats} counts the emails that are {@code pending}, {@code sending}, {@code published} and
 * {@code dead}. {@code due} counts the pending ones whose time has come. Its {@code relay} has the worst
 * {@link RelayState} that any process reports for the mail server or provider, which is {@code UNKNOWN} if none has
 * been running for 30 seconds. A {@link ProviderStatus} describes the primary provider or the fallback separately.
 */
package dev.bookpost.domain.outbox;
