package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.DelayedEmails;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which marked emails are reported as delayed, for every store.
 *
 * <p>The count stops at 10,001. It leaves out greylisted emails for an hour, and those to an unknown domain
 * ({@code 4.1.2}) while there are at most two. If any email was sent in the last two minutes, it also leaves out those
 * that wait for a rate limit. An email whose retry waits behind a long queue is counted.
 */
@NullMarked
public final class DelayRule {
    public static final String GREYLISTING = "GREYLISTING";
    public static final String SENDER = "SENDER";
    public static final String THROTTLING = "THROTTLING";

    private DelayRule() {}

    /** An email that was marked more than {@link DelayedEmails#AFTER} ago. */
    public record Marked(UUID id, String cause) {}

    /** What the rule reads from a store. */
    public interface Source {
        List<Marked> marked();

        /** Whether an email was sent within {@link DelayedEmails#AFTER}. */
        boolean isSending();

        /** Counts the emails that have been due for that long, have used no attempt, and are not among {@link #marked}. */
        int countOthersDue();

        List<List<Attempt>> logsOf(List<UUID> ids);
    }

    /**
     * Counts the delayed emails. While others are being sent, throttled ones only wait for their place in the queue.
     * While none are, as with a wrong password, the emails that were never claimed wait for the same failure.
     */
    public static DelayedEmails apply(Source store) {
        return count(store, store.marked(), store::countOthersDue);
    }

    /** Counts the delayed emails among some of the marked ones, and some of those that {@link Source#countOthersDue} counts. */
    public static DelayedEmails applyToSome(Source store, List<Marked> marked, IntSupplier othersDue) {
        DelayedEmails some = count(store, marked, othersDue);
        if (some.count() > 0 || store.isSending()) {
            return some;
        }
        int others = othersDue.getAsInt(); // they wait for the failure that older emails are marked with
        DelayedEmails all = others == 0 ? DelayedEmails.NONE : apply(store);
        return new DelayedEmails(Math.min(others, all.count()), all.causes());
    }

    private static DelayedEmails count(Source store, List<Marked> marked, IntSupplier othersDue) {
        boolean isSending = !marked.isEmpty() && store.isSending();
        Map<String, List<UUID>> byCause = marked.stream()
                .filter(email -> !email.cause().equals(GREYLISTING))
                .filter(email -> !isSending || !email.cause().equals(THROTTLING))
                .collect(Collectors.groupingBy(
                        Marked::cause, TreeMap::new, Collectors.mapping(Marked::id, Collectors.toList())));
        if (byCause.containsKey(UnknownDomains.CAUSE)
                && UnknownDomains.countRoutine(store.marked().stream().map(Marked::cause)) > 0) {
            byCause.remove(UnknownDomains.CAUSE);
        }
        if (byCause.isEmpty()) {
            return DelayedEmails.NONE;
        }
        int count = byCause.values().stream().mapToInt(List::size).sum() + (isSending ? 0 : othersDue.getAsInt());
        return new DelayedEmails(
                Math.min(count, Overview.MOST_COUNTED),
                byCause.entrySet().stream()
                        .sorted(Comparator.comparingInt(
                                cause -> -cause.getValue().size()))
                        .map(cause -> new DelayedEmails.Cause(
                                cause.getKey(), CommonReplies.commonest(cause.getValue(), store::logsOf)))
                        .toList());
    }
}
