package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.bounces.BounceCause;
import dev.bookpost.domain.outbox.health.ProblemRepository.Death;
import dev.bookpost.domain.outbox.health.UndeliveredEmail.LossType;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The emails that were lost in some period. Reports, the alert about a recovery and the console's headline all use it.
 *
 * @param dead the largest group first
 * @param latest when the last of them ended; the start of the period if there are none
 * @param discarded by operators. Like the resent ones, they may have died in this period, which is no longer stored
 */
@NullMarked
public record Losses(
        List<Dead> dead,
        int expired,
        List<Undelivered> undelivered,
        Severity severity,
        Instant latest,
        int discarded,
        int resent) {
    /** How much attention the losses need. */
    public enum Severity {
        /** There are none, or only a few to bad or full mailboxes and suppressed addresses. */
        ROUTINE,
        /** Each alone would be routine, but they were {@linkplain MailboxLoss#areWidespread most of the emails}. */
        WIDESPREAD,
        /** Each alone would be routine, but one address has {@linkplain RepeatedLosses lost many}. */
        REPEATED,
        /** At least one has another cause. */
        SERIOUS
    }

    /**
     * The emails that were lost in one way without dying or expiring.
     *
     * @param details up to three status codes or explanations, the commonest first
     */
    public record Undelivered(LossType type, int emails, List<String> details) {}

    /**
     * The emails that died for one reason.
     *
     * @param uncertain how many of them had an attempt without a reply
     * @param reply the commonest, without addresses; empty if none is stored
     */
    public record Dead(Reason reason, int emails, int uncertain, String reply) {}

    /** Reads the losses from this time until now, with those that no report would count yet, or any more. */
    public static Losses since(ProblemRepository problems, Instant time) {
        return since(problems, time, problems::undeliveredAfter);
    }

    /** The same, for a caller that has already read the undelivered emails. */
    public static Losses since(
            ProblemRepository problems, Instant time, Function<Instant, UndeliveredList> undeliveredAfter) {
        int queued = problems.countQueuedButExpiredAfter(time); // first, so that one that ends meanwhile is not missed
        Losses ended = between(problems, time, Instant.MAX, undeliveredAfter);
        return new Losses(
                ended.dead(),
                ended.expired() + queued,
                ended.undelivered(),
                queued > 0 ? Severity.SERIOUS : ended.severity(),
                ended.latest(),
                problems.countResentOrDiscardedAfter(time, LoggedAction.DISCARDED),
                problems.countResentOrDiscardedAfter(time, LoggedAction.REQUEUED));
    }

    /**
     * Reads the losses after one time, up to and including another.
     *
     * @param undeliveredAfter returns the emails that have become undelivered since a given time
     */
    public static Losses between(
            ProblemRepository problems,
            Instant after,
            Instant upTo,
            Function<Instant, UndeliveredList> undeliveredAfter) {
        LostEmails lost =
                LostEmails.after(problems, after, undeliveredAfter.apply(after)).upTo(upTo);
        Set<UUID> uncertain = lost.uncertainDeaths(problems);
        return new Losses(
                lost.deaths().stream()
                        .collect(Collectors.groupingBy(
                                Death::reason, TreeMap::new, Collectors.mapping(Death::id, Collectors.toList())))
                        .entrySet()
                        .stream()
                        .map(alike -> new Dead(
                                alike.getKey(),
                                alike.getValue().size(),
                                (int) alike.getValue().stream()
                                        .filter(uncertain::contains)
                                        .count(),
                                CommonReplies.commonest(alike.getValue(), problems::logsOf)))
                        .sorted(Comparator.comparingInt(group -> -group.emails()))
                        .toList(),
                lost.expiries().size(),
                byType(lost.undelivered()),
                severityOf(lost, problems, undeliveredAfter),
                lost.latest().orElse(after),
                0,
                0);
    }

    private static List<Undelivered> byType(List<UndeliveredEmail> emails) {
        Map<LossType, List<String>> details = emails.stream()
                .collect(Collectors.groupingBy(
                        UndeliveredEmail::type,
                        TreeMap::new,
                        Collectors.mapping(UndeliveredEmail::detail, Collectors.toList())));
        return details.entrySet().stream()
                .map(alike -> new Undelivered(alike.getKey(), alike.getValue().size(), commonest(alike.getValue())))
                .toList();
    }

    /** Status codes with the same cause count as the first of them. */
    private static List<String> commonest(List<String> details) {
        return CommonReplies.group(details.stream().filter(detail -> !detail.isEmpty()), BounceCause::usualStatusFor)
                .map(List::getFirst)
                .limit(3)
                .toList();
    }

    private static Severity severityOf(
            LostEmails lost, ProblemRepository problems, Function<Instant, UndeliveredList> undeliveredAfter) {
        if (lost.latestSerious().isPresent()) {
            return Severity.SERIOUS;
        }
        List<MailboxLoss> losses = lost.mailboxLosses();
        if (MailboxLoss.areWidespread(losses, problems)) {
            return Severity.WIDESPREAD;
        }
        return new RepeatedLosses().includeAny(losses, problems, undeliveredAfter)
                ? Severity.REPEATED
                : Severity.ROUTINE;
    }

    /** Counts the dead and the expired emails. */
    public int deadOrExpired() {
        return expired + dead.stream().mapToInt(Dead::emails).sum();
    }

    public boolean isRoutine() {
        return severity == Severity.ROUTINE;
    }
}
