package dev.bookpost.domain.outbox.health;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.health.ProblemRepository.Death;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises emails to a mistyped domain. A mail server defers them with {@code 450 4.1.2}, so they can wait for days before they
 * die. It gives every email that reply while its own DNS fails, so only a few of them are routine.
 */
@NullMarked
public final class UnknownDomains {
    /** The stored cause for which such an email waits. */
    public static final String CAUSE = "UNKNOWN_DOMAIN";

    private static final int MOST_WAITING = 2;
    private static final int MOST_DEAD = 50;

    private UnknownDomains() {}

    /** Whether the reply defers an email because its recipient's domain was not found. */
    public static boolean isReportedBy(Reply reply) {
        return ReplyStatus.of(reply).equals("4.1.2");
    }

    /** Takes the cause of each waiting email, and counts those that need no attention. */
    public static long countRoutine(Stream<String> causes) {
        long emails = causes.filter(CAUSE::equals).count();
        return emails <= MOST_WAITING ? emails : 0;
    }

    /** Returns the emails that ran out of retries, if all had an unknown domain. One other cause makes the losses serious anyway. */
    static List<UUID> among(List<Death> deaths, ProblemRepository problems) {
        List<UUID> ids = deaths.stream()
                .filter(death -> death.reason() == Reason.ATTEMPTS || death.reason() == Reason.GIVEN_UP)
                .map(Death::id)
                .toList();
        if (ids.isEmpty() || ids.size() > MOST_DEAD) {
            return List.of();
        }
        long unknown = problems.logsOf(ids).stream()
                .flatMap(log -> log.reversed().stream().limit(1))
                .filter(last -> isReportedBy(new Reply(last.code(), requireNonNullElse(last.text(), ""))))
                .count();
        return unknown == ids.size() ? ids : List.of();
    }
}
