package dev.bookpost.domain.outbox.rules;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.store.RecipientTally;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Limits the emails to one address in any 24 hours, by when they were due. So a backlog of three days with 50 emails each
 * is within a limit of 100, even if it is sent in a minute.
 *
 * <p>Each email counts once, even with retries, until it is discarded, withdrawn or expired. A requeued email is
 * exempt. Counting starts when the limit is set, and the counts are stored for seven days.
 *
 * @param max null if there is no limit
 * @param unlimited the addresses that have no limit and cause no alert, or null for none
 */
@NullMarked
public record RecipientLimit(
        @Nullable Integer max, @Nullable AllowedRecipients unlimited) {
    public static final RecipientLimit NONE = new RecipientLimit(null, null);
    public static final Duration PERIOD = Duration.ofHours(24);

    /** The reason of an email that is over the limit. Every release knows it. */
    public static final Reason REASON = Reason.OPERATOR;

    public static final Reply NOTE = new Reply(0, "Not sent, because its recipient has reached max-per-recipient.");

    /** Each claim reads up to twice this many entries for each recipient. */
    private static final int HIGHEST = 10_000;

    public RecipientLimit {
        if (max != null && (max < 1 || max > HIGHEST)) {
            throw new IllegalArgumentException("The limit per recipient must be from 1 to 10,000");
        }
    }

    /** Replaces the limit. */
    public RecipientLimit withMax(@Nullable Integer emails) {
        return new RecipientLimit(emails, unlimited);
    }

    /** Replaces the exempt addresses, which are written as for an allow-list. */
    public RecipientLimit exceptFor(List<String> entries) {
        return new RecipientLimit(
                max, entries.stream().allMatch(String::isBlank) ? null : AllowedRecipients.of(entries));
    }

    /** Whether the address may get any number of emails. */
    public boolean exempts(String recipient) {
        return unlimited != null && unlimited.test(recipient);
    }

    /** Counts locked emails, and returns them with those over the limit marked as dead. */
    public List<Mail> apply(List<Mail> locked, RecipientTally tally) {
        List<Mail> counting = locked.stream()
                .filter(this::counts)
                .sorted(Comparator.comparing(Mail::dueAt))
                .toList();
        if (max == null || counting.isEmpty()) {
            return locked;
        }
        List<RecipientTally.Entry> entries = new ArrayList<>(tally.find(
                counting.stream().map(Mail::recipient).collect(Collectors.toSet()),
                counting.getFirst().dueAt().minus(PERIOD),
                counting.getLast().dueAt().plus(PERIOD)));
        int stored = entries.size();
        Set<UUID> excess = new HashSet<>();
        for (Mail mail : counting) {
            RecipientTally.Entry own = new RecipientTally.Entry(mail.recipient(), mail.dueAt(), mail.id());
            if (entries.stream().anyMatch(entry -> entry.emailId().equals(mail.id()))) {
                continue; // an earlier claim has counted it, such as that of Kafka's publisher
            }
            if (wouldExceed(max, own, entries)) {
                excess.add(mail.id());
            } else {
                entries.add(own);
            }
        }
        tally.add(entries.subList(stored, entries.size()));
        MailProgress stopped = new MailProgress(MailState.DEAD, REASON, null, Duration.ZERO, 0, null, false);
        return locked.stream()
                .map(mail -> excess.contains(mail.id()) ? mail.with(stopped, NOTE) : mail)
                .toList();
    }

    /** An email with a past is a retry, or was resent by an operator. */
    private boolean counts(Mail mail) {
        return mail.log().isEmpty()
                && !mail.progress().uncertain()
                && !mail.isLeased()
                && !mail.isExpired()
                && !mail.suppressed()
                && !exempts(mail.recipient());
    }

    /** Looks at later emails too, because urgent ones and those of other processes can overtake this one. */
    private static boolean wouldExceed(int max, RecipientTally.Entry added, List<RecipientTally.Entry> entries) {
        List<Instant> times = Stream.concat(entries.stream(), Stream.of(added))
                .filter(entry -> entry.recipient().equals(added.recipient()))
                .map(RecipientTally.Entry::dueAt)
                .sorted()
                .toList();
        int own = times.indexOf(added.dueAt());
        return IntStream.rangeClosed(Math.max(0, own - max), Math.min(own, times.size() - max - 1))
                .anyMatch(first ->
                        times.get(first + max).isBefore(times.get(first).plus(PERIOD)));
    }
}
