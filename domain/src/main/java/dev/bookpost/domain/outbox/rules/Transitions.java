package dev.bookpost.domain.outbox.rules;

import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The single steps by which {@link MailRules} changes an email's progress. */
@NullMarked
final class Transitions {

    private Transitions() {}

    static MailProgress leasedTo(MailProgress was, UUID lease, Duration length) {
        return new MailProgress(
                MailState.SENDING, null, lease, length, was.attempts(), was.failingSince(), was.uncertain());
    }

    static MailProgress publishedFor(MailProgress was, Duration delay) {
        return new MailProgress(
                MailState.PUBLISHED, null, null, delay, was.attempts(), was.failingSince(), was.uncertain());
    }

    static MailProgress ended(MailProgress was, MailState end, @Nullable Reason reason) {
        return new MailProgress(end, reason, null, Duration.ZERO, was.attempts(), was.failingSince(), was.uncertain());
    }

    static MailProgress counted(MailProgress was) {
        return new MailProgress(
                was.state(),
                was.reason(),
                was.lease(),
                was.delay(),
                was.attempts() + 1,
                was.failingSince(),
                was.uncertain());
    }

    static MailProgress rejected(MailProgress was, Instant at) {
        return was.failingSince() == null ? failingFrom(was, at) : was;
    }

    static MailProgress failingFrom(MailProgress was, Instant since) {
        return new MailProgress(
                was.state(), was.reason(), was.lease(), was.delay(), was.attempts(), since, was.uncertain());
    }

    static MailProgress markedUncertain(MailProgress was) {
        return new MailProgress(
                was.state(), was.reason(), was.lease(), was.delay(), was.attempts(), was.failingSince(), true);
    }
}
