package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.Mail;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The failures of a sender or a provider since it last had an email accepted, by the database's clock. Not thread-safe. */
@NullMarked
final class ConsecutiveFailures {

    /** So many different messages with the same reply are no coincidence. */
    static final int SEVERAL = 3;

    private static final int SEVERAL_WITH_ANY_REPLY = 5;

    /** Longer than the time between probes. A failure after such a gap may have a new cause. */
    private static final Duration STALE_AFTER = Duration.ofMinutes(25);

    private final Map<String, String> signatureByMessage = new HashMap<>();
    private final Set<String> senders = new HashSet<>();
    private final Set<Integer> codes = new HashSet<>();
    private final UntriedEmails untried = new UntriedEmails();
    private Instant acceptedAt = Instant.EPOCH;
    private Probes probes = new Probes(Instant.EPOCH);
    private @Nullable Failure latest;
    private @Nullable Instant provenAt;
    private boolean isOnlySenderFailing;
    private boolean hitsNewEmails;

    /** Ends the streak. Takes when the accepted attempt started. */
    void onAccepted(Mail mail, Instant startedAt) {
        untried.onAccepted(mail);
        acceptedAt = later(acceptedAt, startedAt);
        clear();
    }

    void clear() {
        signatureByMessage.clear();
        senders.clear();
        codes.clear();
        latest = null;
        isOnlySenderFailing = false;
        hitsNewEmails = false;
    }

    void add(Mail mail, Failure failure) {
        if (latest == null || failure.at().isAfter(latest.at().plus(STALE_AFTER))) {
            probes = new Probes(failure.at());
            provenAt = null;
            isOnlySenderFailing = false;
        } else if (latest.reply().code() != failure.reply().code()) {
            provenAt = null;
        }
        if (signatureByMessage.size() < SEVERAL_WITH_ANY_REPLY) {
            signatureByMessage.put(failure.messageKey(), failure.signature());
        }
        if (senders.size() < SEVERAL) {
            senders.add(failure.sender());
        }
        codes.add(failure.reply().code());
        untried.onFailure(mail);
        latest = failure;
        probes.onFailure(mail, failure);
        if (isProven()) {
            provenAt = provenAt == null ? failure.at() : provenAt;
            hitsNewEmails |= mail.dueAt().isAfter(since().plus(Blame.ACCEPTING_WITHIN));
        }
    }

    @Nullable
    Failure latest() {
        return latest;
    }

    boolean is(Failure.Scope scope) {
        return latest != null && latest.scope() == scope;
    }

    UntriedEmails untried() {
        return untried;
    }

    Probes probes() {
        return probes;
    }

    /** Returns when the latest accepted attempt started. */
    Instant acceptedAt() {
        return acceptedAt;
    }

    /** Returns when the first failure ended. */
    Instant since() {
        return probes.firstFailureAt();
    }

    /** Whether the failures cannot be explained by their emails. */
    boolean isProven() {
        return is(Failure.Scope.ENVELOPE)
                || is(Failure.Scope.LASTING_LIMIT)
                || is(Failure.Scope.SENDER)
                || signatureByMessage.size() >= SEVERAL_WITH_ANY_REPLY
                || (latest != null
                        && Collections.frequency(signatureByMessage.values(), latest.signature()) >= SEVERAL);
    }

    /** Whether it also hits emails that were enqueued well after it began, so that it is not just the end of a batch. */
    boolean hitsNewEmails() {
        return hitsNewEmails;
    }

    boolean hasSeveralSenders() {
        return senders.size() >= SEVERAL;
    }

    /** Whether any of its failures had this reply code. */
    boolean includes(int code) {
        return codes.contains(code);
    }

    /** Whether a sender kept failing after the provider had accepted another sender's email. */
    boolean isOnlySenderFailing() {
        return isOnlySenderFailing;
    }

    /** Takes when the provider last accepted an email. Returns whether that is the first sign that others are not failing. */
    boolean noteOtherSenders(Instant othersAcceptedAt) {
        boolean isNews = !isOnlySenderFailing && provenAt != null && othersAcceptedAt.isAfter(provenAt);
        isOnlySenderFailing |= isNews;
        return isNews;
    }

    static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
