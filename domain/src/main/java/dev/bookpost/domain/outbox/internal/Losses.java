package dev.bookpost.domain.outbox.internal;

import dev.bookpost.domain.outbox.MailDesk.Act;
import dev.bookpost.domain.outbox.ProblemRepository;
import dev.bookpost.domain.outbox.ProblemRepository.Death;
import dev.bookpost.domain.outbox.Reason;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The emails that died or expired in some period. Reports, the alert about a recovery and the console's headline all use it.
 *
 * @param dead the largest group first
 * @param latest when the last of them ended; the start of the period if there are none
 * @param discarded by operators. Like the resent ones, they may have died in this period, which is no longer stored
 */
@NullMarked
public record Losses(List<Dead> dead, int expired, Instant latest, int discarded, int resent) {
    public static final Losses NONE = new Losses(List.of(), 0, Instant.EPOCH, 0, 0);

    /**
     * The emails that died for one reason.
     *
     * @param reply the commonest, without addresses; empty if none is stored
     */
    public record Dead(Reason reason, int emails, String reply) {}

    /** Reads the losses from this time until now, with those that no report would count yet, or any more. */
    public static Losses since(ProblemRepository problems, Instant time) {
        int queued = problems.countQueuedButExpiredAfter(time); // first, so that one that ends meanwhile is not missed
        Losses ended = between(problems, time, Instant.MAX);
        return new Losses(
                ended.dead(),
                ended.expired() + queued,
                ended.latest(),
                problems.countResentOrDiscardedAfter(time, Act.Kind.DISCARDED),
                problems.countResentOrDiscardedAfter(time, Act.Kind.REQUEUED));
    }

    /** Reads the losses after one time, up to and including another. */
    public static Losses between(ProblemRepository problems, Instant after, Instant upTo) {
        List<Death> deaths = problems.deadAfter(after).stream()
                .filter(death -> !death.at().isAfter(upTo))
                .toList();
        List<Instant> expiries = problems.expiredAfter(after).stream()
                .filter(at -> !at.isAfter(upTo))
                .toList();
        return new Losses(
                deaths.stream()
                        .collect(Collectors.groupingBy(
                                Death::reason, TreeMap::new, Collectors.mapping(Death::id, Collectors.toList())))
                        .entrySet()
                        .stream()
                        .map(alike -> new Dead(
                                alike.getKey(),
                                alike.getValue().size(),
                                CommonReplies.commonest(alike.getValue(), problems::logsOf)))
                        .sorted(Comparator.comparingInt(group -> -group.emails()))
                        .toList(),
                expiries.size(),
                Stream.concat(deaths.stream().map(Death::at), expiries.stream())
                        .max(Comparator.naturalOrder())
                        .orElse(after),
                0,
                0);
    }

    /** Counts the dead and the expired emails. */
    public int lostCount() {
        return expired + dead.stream().mapToInt(Dead::emails).sum();
    }

    /** Whether there is nothing at all to mention. */
    public boolean isEmpty() {
        return lostCount() + discarded + resent == 0;
    }

    /** Whether there are no losses apart from emails to addresses that do not exist. */
    public boolean isRoutine() {
        return expired == 0 && dead.stream().allMatch(group -> group.reason() == Reason.NO_SUCH_ADDRESS);
    }
}
