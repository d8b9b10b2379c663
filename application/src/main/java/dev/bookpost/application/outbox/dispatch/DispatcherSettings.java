package dev.bookpost.application.outbox.dispatch;

import java.time.Duration;

/**
 * @param senders how many mails are sent at the same time
 * @param batch the most mails of one claim; up to twice as many wait for a sender, or three times at full speed
 * @param poll how often to look for due mails when nobody calls {@link Dispatcher#wakeUp}
 * @param sendDeadline no send takes longer
 * @param margin kept free between the end of a send and the end of its lease, to write the result
 * @param maxPerSecond the most sends that this dispatcher starts per second; infinite if there is no known limit
 */
public record DispatcherSettings(
        int senders, int batch, Duration poll, Duration sendDeadline, Duration margin, double maxPerSecond) {

    public static final DispatcherSettings DEFAULT =
            new DispatcherSettings(4, 20, Duration.ofSeconds(1), Duration.ofSeconds(20), Duration.ofSeconds(10));

    public DispatcherSettings(int senders, int batch, Duration poll, Duration sendDeadline, Duration margin) {
        this(senders, batch, poll, sendDeadline, margin, Double.POSITIVE_INFINITY);
    }

    public DispatcherSettings withMaxPerSecond(double limit) {
        if (!(limit > 0)) {
            throw new IllegalArgumentException("The number of emails per second must be greater than zero");
        }
        return new DispatcherSettings(senders, batch, poll, sendDeadline, margin, limit);
    }

    /** A send starts only while its lease lasts longer than this. */
    public Duration deadlineWithMargin() {
        return sendDeadline.plus(margin);
    }

    /** Rejects a lease under which emails would be claimed again and again, and never sent. */
    public void requireShorterThan(Duration lease) {
        if (lease.compareTo(deadlineWithMargin()) <= 0) {
            throw new IllegalArgumentException("The lease (" + lease + ") must be longer than the send deadline plus"
                    + " its margin (" + deadlineWithMargin() + "), or no send could start");
        }
    }
}
