package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.dispatch.SimulatedProvider.Response;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.smtp.outbox.client.ParsedReplies;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A failure of a provider. The checks know it; the code under test sees only its replies.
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
        RATE,
        /** The provider accepts one email a minute. */
        ROLLING_QUOTA,
        RECIPIENT
    }

    /** Where the attempt fails. The first three stand for an API's answers. */
    enum Stage {
        CONNECT,
        QUOTA,
        SENDER_REFUSED,
        MAIL,
        RCPT,
        MESSAGE,
        /** The provider may or may not have accepted the email. */
        NO_REPLY,
        GREETING,
        AUTH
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

    static InjectedFault outage(Stage stage, String reply, Duration length) {
        return of(Scope.PROVIDER, stage, reply, email -> true).lasting(length);
    }

    InjectedFault lasting(Duration time) {
        return new InjectedFault(scope, stage, reply, start, time, affects);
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
            accepted.removeIf(time -> now.minus(time).toSeconds() >= (scope == Scope.ROLLING_QUOTA ? 60 : 1));
            boolean hasRoom =
                    scope == Scope.RATE ? accepted.size() < LIMIT : scope == Scope.ROLLING_QUOTA && accepted.isEmpty();
            if (!lastsAt(now) || !affects.test(email) || hasRoom) {
                accepted.add(now);
                return SimulatedProvider.ACCEPT;
            }
            return new Response(
                    outcome(email, new Reply(reply.code(), reply.text() + " id=" + random.nextInt())),
                    stage == Stage.NO_REPLY && random.nextBoolean(),
                    timesOut ? Duration.ofSeconds(20) : null);
        };
    }

    /** Returns what the adapters make of the reply. */
    private SendOutcome outcome(SimulatedEmail email, Reply said) {
        Function<String, SendOutcome> smtp =
                step -> ParsedReplies.of(step, said.code() == 0 ? null : said.text(), email.from(), email.recipient());
        return switch (stage) {
            case CONNECT -> new Unreachable(said);
            case QUOTA -> Rejected.because(RejectionCause.QUOTA, said);
            case SENDER_REFUSED -> Rejected.because(RejectionCause.SENDER, said);
            case GREETING -> smtp.apply("CONNECT");
            case AUTH, MAIL, RCPT -> smtp.apply(stage.name());
            case MESSAGE -> smtp.apply(said.code() == 0 ? "DATA" : "DOT");
            case NO_REPLY -> said.code() == 0 ? smtp.apply("DOT") : new Rejected(said, null, false, true);
        };
    }

    @Override
    public String toString() {
        return "%s fault at %s from %s for %s: %s".formatted(scope, stage, start, length, reply.text());
    }
}
