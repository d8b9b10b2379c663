package dev.bookpost.application.outbox.blame;

import dev.bookpost.application.outbox.blame.Failure.Stage;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * The messages that have begun to fail since the last acceptance, by kind of failure. {@link Blame} keeps one streak
 * for the provider and one for each sender. Not thread-safe.
 *
 * <p>For example, Ann's and Bob's emails get {@code 554}, and Ann's gets it again. That is a streak of two, because
 * each message is in it once, however many attempts or recipients it has. When Cat's email is accepted, the streak is
 * empty. Ann's next refusal does not start a new one: her email was failing while the provider worked, so it is no sign
 * of an outage.
 */
@NullMarked
final class Streak {
    /** The number from which similar events are no longer taken for a coincidence. */
    static final int SEVERAL = 3;

    /**
     * The longest streak that any rule needs. For each kind, this many messages are remembered from those that were
     * queued before the last acceptance, and this many of the {@link #newerOf newer ones}. So a backlog cannot displace
     * the newer ones.
     */
    static final int MAX_LENGTH = 20;

    /** A message's latest failure. The times are by the database's clock. */
    record Entry(UUID id, String recipient, String domain, Instant queuedAt, Instant failedAt) {}

    private final Map<FailureKind, SequencedMap<String, Entry>> entries = new EnumMap<>(FailureKind.class);
    private final Map<FailureKind, Instant> startedAt = new EnumMap<>(FailureKind.class);
    /** The emails that were refused at RCPT, including those that were already failing at the last acceptance. */
    private final Set<UUID> refusedAtRcpt = new HashSet<>();

    private String latestDomain = "";
    private Instant acceptedAt = Instant.MIN;
    private Instant lastAcceptanceEndedAt = Instant.MIN;

    /**
     * Adds a failure, unless another email {@link #hasAcceptanceSince has been accepted} while this one was failing.
     *
     * @return when the streak of this kind began, or the time of the last acceptance if the failure was not added
     */
    Instant add(FailedEmail email) {
        Mail mail = email.mail();
        FailureKind kind = email.failure().kind();
        if (email.failure().stage() == Stage.RCPT && refusedAtRcpt.size() < MAX_LENGTH) {
            refusedAtRcpt.add(mail.id());
        }
        if (hasAcceptanceSince(email)) {
            return acceptedAt;
        }
        SequencedMap<String, Entry> alike = entries.computeIfAbsent(kind, absent -> new LinkedHashMap<>());
        if (alike.isEmpty()) {
            startedAt.remove(kind);
        }
        latestDomain = mail.recipientDomain();
        Entry entry = new Entry(mail.id(), mail.recipient(), latestDomain, mail.dueAt(), mail.readAt());
        alike.putLast(email.messageKey(), entry);
        List<Entry> group = alike.values().stream()
                .filter(other -> isNewer(other) == isNewer(entry))
                .toList();
        if (group.size() > MAX_LENGTH) {
            alike.values().remove(group.getFirst());
        }
        return startedAt.merge(kind, email.firstGotReplyAt(), (one, other) -> one.isBefore(other) ? one : other);
    }

    /**
     * Whether another email has been accepted since this one first got its reply. That shows that the provider works.
     */
    boolean hasAcceptanceSince(FailedEmail email) {
        return !email.firstGotReplyAt().isAfter(acceptedAt);
    }

    void forgetBefore(Instant time) {
        entries.values()
                .forEach(alike -> alike.values().removeIf(old -> old.failedAt().isBefore(time)));
    }

    /**
     * Ends the streak because an email was accepted, and returns whether it did.
     *
     * <p>There is one exception. A server that answers "Relay access denied" for other domains still accepts emails to
     * its own. So an email to the server's own domain does not end a streak whose latest failure was for another
     * domain.
     */
    boolean onAccepted(FailurePolicy.Attempted attempt) {
        boolean isLocal = attempt.outcome() instanceof SendOutcome.Delivered delivered && delivered.local();
        if (isLocal && !entries.isEmpty() && !latestDomain.equals(attempt.mail().recipientDomain())) {
            return false;
        }
        entries.clear();
        refusedAtRcpt.clear();
        acceptedAt = attempt.startedAt().isAfter(acceptedAt) ? attempt.startedAt() : acceptedAt;
        lastAcceptanceEndedAt = attempt.endedAt();
        return true;
    }

    /**
     * Returns when the latest accepted attempt started. Only that moment is known to be good, because an outage can
     * begin while a slow attempt is finishing.
     */
    Instant acceptedAt() {
        return acceptedAt;
    }

    Instant lastAcceptanceEndedAt() {
        return lastAcceptanceEndedAt;
    }

    /** Returns how many different emails were refused at RCPT since the last acceptance, up to {@link #MAX_LENGTH}. */
    int refusedAtRcpt() {
        return refusedAtRcpt.size();
    }

    /** Returns the messages with this kind of failure, the latest last. */
    List<Entry> failuresOf(FailureKind kind) {
        SequencedMap<String, Entry> alike = entries.get(kind);
        return alike == null ? List.of() : List.copyOf(alike.values());
    }

    /** Returns how many of the messages with this kind of failure were queued after the last acceptance. */
    long newerOf(FailureKind kind) {
        return failuresOf(kind).stream().filter(this::isNewer).count();
    }

    private boolean isNewer(Entry entry) {
        return entry.queuedAt().isAfter(acceptedAt);
    }
}
