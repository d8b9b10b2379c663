package dev.bookpost.application.outbox;

import dev.bookpost.application.outbox.SimulatedProvider.Response;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.internal.MailFrom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * A failure of the primary provider. The checks know it; the code under test sees only its replies.
 *
 * @param affects chooses the emails that fail while it lasts
 */
record InjectedFault(
        Scope scope, Stage stage, Reply reply, Duration start, Duration length, Predicate<SimulatedEmail> affects) {

    /** Whose problem it is. */
    enum Scope {
        PROVIDER,
        SENDER,
        EMAILS,
        /** The provider accepts {@link #LIMIT} emails a second. */
        RATE
    }

    /** Where the attempt fails. Only {@link #QUOTA} and {@link #SENDER_REFUSED} are recognised replies. */
    enum Stage {
        CONNECT,
        QUOTA,
        SENDER_REFUSED,
        MAIL,
        RCPT,
        MESSAGE,
        /** The provider may or may not have accepted the email. */
        NO_REPLY
    }

    static final int LIMIT = 10;
    static final Duration FOREVER = Duration.ofDays(3650);

    static InjectedFault outage(Stage stage, int code, Duration length) {
        return new InjectedFault(
                Scope.PROVIDER, stage, new Reply(code, code + " Glorp fnord"), Duration.ZERO, length, email -> true);
    }

    static InjectedFault of(Scope scope, Stage stage, String reply, Predicate<SimulatedEmail> affects) {
        Reply parsed = new Reply(Integer.parseInt(reply.substring(0, 3)), reply);
        return new InjectedFault(scope, stage, parsed, Duration.ZERO, FOREVER, affects);
    }

    /** Returns the same fault, after the provider has worked for a while. */
    InjectedFault againAfter(Duration gap) {
        return new InjectedFault(scope, stage, reply, end().plus(gap), length, affects);
    }

    Duration end() {
        return start.plus(length);
    }

    boolean lastsAt(Duration time) {
        return time.compareTo(start) >= 0 && time.compareTo(end()) < 0;
    }

    BiFunction<SimulatedEmail, Duration, Response> behaviour(Random random) {
        Deque<Duration> accepted = new ArrayDeque<>();
        boolean timesOut = reply.code() == 0;
        return (email, now) -> {
            accepted.removeIf(time -> now.minus(time).toSeconds() >= 1);
            if (!lastsAt(now) || !affects.test(email) || (scope == Scope.RATE && accepted.size() < LIMIT)) {
                accepted.add(now);
                return SimulatedProvider.ACCEPT;
            }
            return new Response(
                    outcome(new Reply(reply.code(), reply.text() + " id=" + random.nextInt())),
                    stage == Stage.NO_REPLY && random.nextBoolean(),
                    timesOut ? Duration.ofSeconds(20) : null);
        };
    }

    /** Returns what the adapters make of the reply. */
    private SendOutcome outcome(Reply said) {
        return switch (stage) {
            case CONNECT -> new Unreachable(said);
            case QUOTA -> Rejected.because(RejectionCause.QUOTA, said);
            case SENDER_REFUSED -> Rejected.because(RejectionCause.SENDER, said);
            case MAIL ->
                new Unreachable(
                        new Reply(said.code(), MailFrom.describe(new EmailAddress("any@shop.example"), said.text())),
                        said.code() >= 500 ? RelayState.SENDER_REFUSED : RelayState.UNREACHABLE);
            case RCPT -> new Rejected(said, null, false, false, RejectionCause.OTHER, true);
            case MESSAGE -> new Rejected(said, null, false, false);
            case NO_REPLY -> new Rejected(said, null, false, true);
        };
    }

    @Override
    public String toString() {
        return "%s fault at %s from %s for %s: %s".formatted(scope, stage, start, length, reply.text());
    }
}
