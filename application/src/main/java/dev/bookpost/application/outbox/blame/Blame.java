package dev.bookpost.application.outbox.blame;

import dev.bookpost.application.outbox.blame.Diagnosis.Verdict;
import dev.bookpost.application.outbox.blame.Failure.Stage;
import dev.bookpost.application.outbox.blame.FailureKind.Scope;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whose problem a failure is, by comparing it with what has happened to other emails. Not thread-safe.
 *
 * <p>Suppose that Ann's email gets {@code 554 Transaction failed}. Nothing else is failing, so it is at fault, and the
 * refusal counts. If Bob's is then accepted, Ann's next two refusals count too. If Bob's and Cat's are refused instead,
 * the problem is shared, and further refusals do not count. Attempts that were counted before that became clear are not
 * given back.
 *
 * <p>A failure to connect and a refused login are never the email's fault, and an invalid message always is. A rate
 * limit is not, unless it comes at RCPT or has lasted a minute. For the other failures, the first rule that fits
 * decides:
 *
 * <ol>
 *   <li>The email is not at fault if it failed at MAIL, or if other emails got the same reply and were accepted on
 *       retry.
 *   <li>If its sender has had another email accepted since it first got the reply, it is at fault. The exceptions are
 *       {@link #isAcceptanceRecentEnough} and {@link #doNewerEmailsFailToo}.
 *   <li>Otherwise it is at fault until the streak reaches {@link FailureKind#inARow}, or
 *       {@link #wasExcusedInThisStreak its log shows} that it had.
 * </ol>
 *
 * <p>Even if the email is at fault, a refusal at RCPT does not count while five emails in a row are refused there, or
 * twenty for a permanent refusal such as a full or missing mailbox.
 */
@NullMarked
final class Blame {
    /**
     * The size of each map from {@link #recentlyUsed}, so that many senders or varying replies cannot fill the heap.
     */
    private static final int MAX_REMEMBERED = 1_000;

    private final Retries retries;
    private final Streak provider = new Streak();
    private final Map<String, Streak> senders = recentlyUsed();
    private final Map<String, ReplyHistory> replies = recentlyUsed();

    Blame(Retries retries) {
        this.retries = retries;
    }

    /** Adds a failure to the streaks of its sender and of the provider, and returns whose problem it is. */
    Diagnosis diagnose(FailedEmail email) {
        Failure failure = email.failure();
        Streak sender = streakOf(email.sender());
        // A sender that writes rarely could build a streak from unrelated failures. So forget those that are over an
        // hour old, if the provider has accepted any email since.
        sender.forgetBefore(Collections.min(
                List.of(provider.acceptedAt(), email.mail().readAt().minus(Backoff.HOUR))));
        Instant streakSince = sender.add(email);
        provider.add(email);
        ReplyHistory reply = historyOf(failure.reply());
        reply.onReceived(email, streakSince);

        Verdict verdict = verdictOn(email, sender, reply);
        boolean isShared = verdict == Verdict.SHARED && failure.scope() != Scope.EMAIL;
        boolean wereOthersAccepted = streakSince.isBefore(provider.acceptedAt());
        boolean isOutage = isShared && !wereOthersAccepted && !provider.hasAcceptanceSince(email);
        boolean hasLasted = email.timeSince(streakSince)
                        .multipliedBy(2)
                        .compareTo(retries.rules().retryDelay())
                >= 0;
        boolean pointsAtSender = failure.stage() == Stage.MAIL
                || failure.kind() == FailureKind.SENDER
                || (failure.stage() == Stage.MESSAGE
                        && sender.failuresOf(failure.kind()).size() >= Streak.SEVERAL);
        return new Diagnosis(email, verdict, isShared && wereOthersAccepted && pointsAtSender, isOutage, hasLasted);
    }

    private Verdict verdictOn(FailedEmail email, Streak sender, ReplyHistory reply) {
        Failure failure = email.failure();
        boolean isExcused = reply.excuses(email, sender.acceptedAt());
        if (isTooFast(failure, reply, isExcused)) {
            return Verdict.TOO_FAST;
        }
        if (failure.scope() == Scope.PROVIDER) {
            return Verdict.PROVIDER;
        }
        if (failure.kind() == FailureKind.INVALID_MESSAGE || (!isExcused && isOwnFault(email, sender))) {
            return isAmongRefusedRecipients(failure) ? Verdict.MANY_RECIPIENTS : Verdict.OWN_FAULT;
        }
        return failure.scope() == Scope.ACCOUNT && !reply.hasPersistedForAMinute() ? Verdict.PROVIDER : Verdict.SHARED;
    }

    /**
     * Whether the failure is a rate limit. A reply can say so, or behave like one: emails get it, and are accepted when
     * they are retried. It stops being one when no email gets past it for a minute. A reply at RCPT never is one,
     * because a recipient's server could then slow all our sending.
     */
    private static boolean isTooFast(Failure failure, ReplyHistory reply, boolean isExcused) {
        boolean behavesLikeLimit = isExcused
                && failure.reply().code() >= 400
                && switch (failure.kind()) {
                    case UNAVAILABLE, SENDER, UNKNOWN_AT_MAIL, SERVER_ERROR, UNKNOWN, GREYLISTING -> true;
                    default -> false;
                };
        return (failure.kind() == FailureKind.RATE_LIMIT || behavesLikeLimit)
                && failure.stage() != Stage.RCPT
                && !reply.hasPersistedForAMinute();
    }

    /** Applies the three rules of the class comment, apart from the check for emails that were accepted on retry. */
    private boolean isOwnFault(FailedEmail email, Streak sender) {
        if (email.failure().stage() == Stage.MAIL) {
            return false; // the server had seen only the sender, so nothing else about the email can be the cause
        }
        return sender.hasAcceptanceSince(email)
                ? isAcceptanceRecentEnough(email, sender) && !doNewerEmailsFailToo(email, sender)
                : failsAlone(email, sender) && !wasExcusedInThisStreak(email, sender);
    }

    /**
     * Whether so many recipients in a row were refused that this refusal should not count. For example, a large mailbox
     * provider defers 900 of a newsletter's recipients for an hour. Emails to other domains were accepted, so each of
     * the 900 seems to be at fault, and would be dead in two minutes.
     */
    private boolean isAmongRefusedRecipients(Failure failure) {
        return failure.stage() == Stage.RCPT
                && failure.kind().mayBeAboutEmail()
                && provider.refusedAtRcpt() >= Math.max(failure.kind().inARow, FailureKind.UNKNOWN_AT_RCPT.inARow);
    }

    /**
     * Whether the latest acceptance is still evidence against the email. For a reply such as {@code 554}, any
     * acceptance since its first refusal is. But {@code 421 4.3.0} says that the server is at fault, so the email is
     * blamed only if another was accepted since its previous attempt.
     */
    private static boolean isAcceptanceRecentEnough(FailedEmail email, Streak sender) {
        return email.failure().kind().inARow > 1
                || email.sameCodeAttempts().wasLastTriedAtOrBefore(sender.acceptedAt());
    }

    /**
     * Whether the emails that were queued after the latest acceptance form a streak of their own. If so, that
     * acceptance was one email slipping through in an outage, and says nothing against this one.
     */
    private static boolean doNewerEmailsFailToo(FailedEmail email, Streak sender) {
        FailureKind kind = email.failure().kind();
        return sender.newerOf(kind) >= kind.inARow;
    }

    /**
     * Whether the streak is still too short to show an outage. For example, the first two messages that get {@code 554}
     * are taken for spam, and the third is not. The streak may include other senders' messages.
     */
    private boolean failsAlone(FailedEmail email, Streak sender) {
        FailureKind kind = email.failure().kind();
        return Math.max(
                        sender.failuresOf(kind).size(),
                        provider.failuresOf(kind).size())
                < kind.inARow;
    }

    /**
     * Whether the email has had a refusal that did not count, and nothing was accepted since. A process that restarts
     * during an outage has forgotten the streak, and would blame the first two emails again. But an email whose log has
     * more refusals than it has used attempts shows that the outage had been recognised. Refusals from before
     * the latest acceptance that this process has seen are left out, because their outage is over.
     */
    private boolean wasExcusedInThisStreak(FailedEmail email, Streak sender) {
        FailureKind kind = email.failure().kind();
        return retries.canCount(kind)
                && kind != FailureKind.GREYLISTING // uncounted at first even without an outage
                && email.sameCodeAttempts().countAfter(sender.acceptedAt())
                        > email.mail().progress().attempts()
                && !email.sameCodeAttempts().wasLastTriedAtOrBefore(sender.lastAcceptanceEndedAt());
    }

    /**
     * Records an accepted email, and returns whether that ends its sender's streak.
     *
     * @param log the email's earlier attempts. Their replies are now known not to be permanent
     */
    boolean onAccepted(FailurePolicy.Attempted attempt, AttemptLog log) {
        log.attempts().stream()
                .map(line -> historyOf(new Reply(line.code(), line.text())))
                .distinct()
                .forEach(reply -> reply.onAcceptedOnRetry(attempt.startedAt()));
        provider.onAccepted(attempt);
        return streakOf(attempt.sender()).onAccepted(attempt);
    }

    /**
     * Whether the streak could be caused by recipients rather than by the provider: it is at RCPT, and has only one
     * domain, or fewer than three messages if the reply may be about the email. Operators are not shown an outage then,
     * because anyone who owns a domain could cause one.
     */
    boolean mayBeCausedByRecipients(Failure failure) {
        List<Streak.Entry> alike = provider.failuresOf(failure.kind());
        long domains = alike.stream().map(Streak.Entry::domain).distinct().count();
        boolean areFew = failure.kind().mayBeAboutEmail() && alike.size() < Streak.SEVERAL;
        return failure.stage() == Stage.RCPT && (areFew || domains < 2);
    }

    /**
     * Returns the streak of lost replies that this sender's next email would join: the sender's or the provider's,
     * whichever is longer.
     */
    List<Streak.Entry> lostRepliesOf(String sender) {
        List<Streak.Entry> own = streakOf(sender).failuresOf(FailureKind.LOST_REPLY);
        List<Streak.Entry> all = provider.failuresOf(FailureKind.LOST_REPLY);
        return own.size() >= all.size() ? own : all;
    }

    Streak streakOf(String sender) {
        return senders.computeIfAbsent(sender, absent -> new Streak());
    }

    private ReplyHistory historyOf(Reply reply) {
        return replies.computeIfAbsent(ReplyStatus.signature(reply), absent -> new ReplyHistory());
    }

    /** Returns a map that drops its least recently used entry when it is full. */
    static <K, V> Map<K, V> recentlyUsed() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > MAX_REMEMBERED;
            }
        };
    }
}
