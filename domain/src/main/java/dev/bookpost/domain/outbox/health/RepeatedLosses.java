package dev.bookpost.domain.outbox.health;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises a busy address that has just started to fail. For example, a shop's inbox bounces once, and the orders that follow are
 * skipped. From the fifth loss on, that is serious, until a day after the first failure. An address that has been failing or
 * suppressed for longer is routine again.
 *
 * <p>An instance remembers the recent losses, so that a later call reads only the new ones. It is not thread-safe.
 */
@NullMarked
public final class RepeatedLosses {
    public static final int SERIOUS_FROM = 5;

    private static final Duration DAY = Duration.ofDays(1);

    /** A loss is dated before its transaction commits. */
    private static final Duration OVERLAP = Duration.ofMinutes(1);

    private final Set<MailboxLoss> recent = new HashSet<>();
    private Instant readUpTo = Instant.EPOCH;

    /** Whether any of these losses is serious. */
    public boolean includeAny(
            List<MailboxLoss> losses, ProblemRepository problems, Function<Instant, UndeliveredList> undeliveredAfter) {
        if (losses.isEmpty()) {
            return false;
        }
        Instant earliest =
                Collections.min(losses, Comparator.comparing(MailboxLoss::at)).at();
        // The second day shows whether a failure was the first.
        readSince(earliest.minus(DAY.multipliedBy(2)), problems, undeliveredAfter);
        Set<MailboxLoss> asked = Set.copyOf(losses);
        return recent.stream()
                .filter(loss -> !loss.mailbox().isEmpty())
                .sorted(Comparator.comparing(MailboxLoss::at))
                .collect(Collectors.groupingBy(MailboxLoss::mailbox))
                .values()
                .stream()
                .flatMap(ofMailbox -> seriousAmong(ofMailbox).stream())
                .anyMatch(asked::contains);
    }

    private void readSince(
            Instant start, ProblemRepository problems, Function<Instant, UndeliveredList> undeliveredAfter) {
        Instant now = problems.now();
        recent.removeIf(loss -> loss.at().isBefore(start));
        if (recent.size() > Overview.MOST_COUNTED) {
            recent.clear(); // limits memory
        }
        Instant after = start.isAfter(readUpTo) ? start : readUpTo;
        recent.addAll(LostEmails.of(
                        problems,
                        problems.deadAfter(after),
                        List.of(),
                        undeliveredAfter.apply(after).emails())
                .mailboxLosses());
        readUpTo = now.minus(OVERLAP);
    }

    /** Takes one mailbox's losses, oldest first. A failure is its first if it had none in the day before. */
    private static List<MailboxLoss> seriousAmong(List<MailboxLoss> losses) {
        List<MailboxLoss> serious = new ArrayList<>();
        Instant firstFailure = Instant.MIN;
        Instant lastFailure = Instant.MIN;
        int lost = 0;
        for (MailboxLoss loss : losses) {
            if (!loss.wasSkipped()) {
                if (loss.at().isAfter(lastFailure.plus(DAY))) {
                    firstFailure = loss.at();
                    lost = 0;
                }
                lastFailure = loss.at();
            }
            lost++;
            if (lost >= SERIOUS_FROM && !loss.at().isAfter(firstFailure.plus(DAY))) {
                serious.add(loss);
            }
        }
        return serious;
    }
}
