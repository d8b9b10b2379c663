package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a reply that is on no list is a rate limit, or is about the emails that draw it. It needs no
 * wordings, only what happens next:
 *
 * <ul>
 *   <li>Once several different emails have drawn the same reply from a server that is accepting others, it is not
 *       counted. If many do, sending slows down too, for as long as that makes the refusals fall.
 *   <li>An email that is accepted after drawing the reply shows that it was not about the email.
 *   <li>Otherwise, an email that draws it again, although later emails were accepted, shows that it was. Then the
 *       refusals count.
 * </ul>
 *
 * <p>Earlier refusals are read from the email's log, so they are known whichever process saw them. Replies to RCPT are
 * ignored, because a stranger's domain can dictate them.
 */
@NullMarked
final class UnknownReplies {

    private static final int SEVERAL_EMAILS = 3;

    /** While this many different emails drew the reply in the latest sends, none of them is blamed for it. */
    private static final int MANY_EMAILS = 25;

    /** When this many did, a trial of slower sending begins. */
    private static final int MOST_EMAILS = 40;

    /** An acceptance on retry is forgotten once this many retries were refused right after another email was accepted. */
    private static final int CONTRADICTIONS = 20;

    private static final Pattern WORD = Pattern.compile("(?<!\\S)\\p{L}+(?=[:;,.!]?(\\s|$))");
    private static final int LATEST_SENDS = 60;
    private static final double MIN_ACCEPTED_SHARE = 0.6;
    private static final int MAX_REPLIES = 100;
    private static final long ACCEPTING_WITHIN = TimeUnit.SECONDS.toNanos(3);
    private static final long TRIAL = TimeUnit.SECONDS.toNanos(5);
    private static final long NEXT_TRIAL_AFTER = TimeUnit.SECONDS.toNanos(30);
    private static final long FORGET_AFTER = TimeUnit.MINUTES.toNanos(10);

    /** What to do about an outcome. */
    sealed interface Verdict {
        /** The usual rules apply. */
        record None() implements Verdict {}

        /** Count nothing, and retry soon. */
        record RateLimit(boolean slowDown) implements Verdict {}

        /** Count nothing, and wait as for a server that rejects every email. */
        record ServerFault() implements Verdict {}

        /** Count this refusal and the email's earlier ones. */
        record EmailFault(int earlierRefusals) implements Verdict {}
    }

    private static final Verdict NONE = new Verdict.None();

    private record Send(long number, UUID email) {}

    /** What has been seen of one reply. */
    private static final class Evidence {
        final Set<UUID> firstEmails = new HashSet<>();
        final Deque<Send> latestRefusals = new ArrayDeque<>();
        long seenAt;
        OptionalLong acceptedOnRetryAt = OptionalLong.empty();
        int contradictions;
        boolean concernsEmails;
        boolean failedTrial;
    }

    /** A period of slower sending, with the counters at its start. */
    private record Trial(long start, long sends, long accepted) {}

    private final Pacer pacer;
    private final LongSupplier clock;
    private final Map<String, Evidence> replies = new LinkedHashMap<>();
    private long sends;
    private long accepted;
    private long acceptedAt;
    private long latestAcceptedSend;
    private Instant latestAcceptedClaim = Instant.MIN;
    private @Nullable Trial trial;
    private long nextTrial;

    /** Takes a monotonic clock in nanoseconds. */
    UnknownReplies(Pacer pacer, LongSupplier clock) {
        this.pacer = pacer;
        this.clock = clock;
        nextTrial = clock.getAsLong();
    }

    synchronized Verdict judge(Mail mail, SendOutcome outcome) {
        sends++;
        return switch (outcome) {
            case Delivered delivered -> onAccepted(mail, delivered);
            case Rejected rejected when isOpenToDoubt(rejected) -> onRefused(mail, rejected);
            // Before RCPT the server has seen nothing of the email, and a server that accepts others is not down.
            case Unreachable refused
            when isOpenToDoubt(refused) ->
                isSeveral(note(mail, refused.reply())) && isAccepting() ? new Verdict.RateLimit(true) : NONE;
            default -> NONE;
        };
    }

    /**
     * Lengthens the delay by up to as much again, once several emails have drawn the reply. Limits apply per second or per
     * minute, so retries after exactly that long would all fall in the part of the period in which the limit is used up.
     */
    synchronized MailProgress spread(Mail mail, SendOutcome outcome, MailProgress next) {
        if (!(outcome instanceof Rejected rejected) || !isOpenToDoubt(rejected) || next.state() != MailState.PENDING) {
            return next;
        }
        Evidence evidence =
                replies.get(signature(rejected.reply().code(), rejected.reply().text()));
        if (evidence == null || !isSeveral(evidence)) {
            return next;
        }
        double extra = new SplittableRandom(mail.id().getLeastSignificantBits() + sends).nextDouble();
        return next.waitingFor(
                next.delay().plusMillis((long) (extra * next.delay().toMillis())));
    }

    private static boolean isOpenToDoubt(Rejected rejected) {
        return (rejected.cause() == RejectionCause.OTHER || rejected.cause() == RejectionCause.SENDER)
                && rejected.reply().code() >= 400
                && rejected.forGood() == null
                && !rejected.uncertain()
                && !rejected.atRecipient()
                && !rejected.namesRecipient();
    }

    private static boolean isOpenToDoubt(Unreachable refused) {
        return refused.reply().code() >= 400
                && (refused.why() == RelayState.UNREACHABLE || refused.why() == RelayState.SENDER_REFUSED);
    }

    private Verdict onAccepted(Mail mail, Delivered delivered) {
        long now = clock.getAsLong();
        for (Attempt attempt : mail.log()) {
            if (attempt.code() >= 400 && isSinceRequeue(attempt, mail)) {
                Evidence evidence = evidence(signature(attempt.code(), attempt.text()));
                evidence.acceptedOnRetryAt = OptionalLong.of(now);
                evidence.contradictions = 0;
            }
        }
        accepted++;
        acceptedAt = now;
        latestAcceptedSend = sends;
        // A server that denies relaying still accepts emails to its own domain, so those blame no other email.
        if (!delivered.local() && mail.readAt().isAfter(latestAcceptedClaim)) {
            latestAcceptedClaim = mail.readAt();
        }
        return NONE;
    }

    private Verdict onRefused(Mail mail, Rejected rejected) {
        Evidence evidence = note(mail, rejected.reply());
        noteContradiction(mail, rejected.reply(), evidence);
        long emails =
                evidence.latestRefusals.stream().map(Send::email).distinct().count();
        // Measured up to the last acceptance, so that it still holds when the same reply means that a quota is used up.
        boolean acceptedOnRetry = evidence.acceptedOnRetryAt.isPresent()
                && acceptedAt - evidence.acceptedOnRetryAt.getAsLong() < FORGET_AFTER;
        if (!isSeveral(evidence)) {
            return NONE;
        }
        if (rejected.cause() == RejectionCause.SENDER) { // never counted, and any unknown 5xx at MAIL can look like it
            return isAccepting() && (acceptedOnRetry || emails >= MANY_EMAILS)
                    ? rateLimit(evidence, emails, acceptedOnRetry)
                    : NONE;
        }
        if (!acceptedOnRetry && mayBlame(mail, evidence, emails)) {
            List<Attempt> earlier = earlierRefusals(mail, rejected.reply());
            if (isEmailAtFault(mail, earlier, evidence)) {
                evidence.concernsEmails = true;
                return new Verdict.EmailFault(earlier.size());
            }
        }
        return withoutBlame(evidence, emails, acceptedOnRetry);
    }

    private void noteContradiction(Mail mail, Reply reply, Evidence evidence) {
        if (latestAcceptedSend == sends - 1
                && !earlierRefusals(mail, reply).isEmpty()
                && ++evidence.contradictions >= CONTRADICTIONS) {
            evidence.acceptedOnRetryAt = OptionalLong.empty();
        }
    }

    private static boolean mayBlame(Mail mail, Evidence evidence, long emails) {
        return emails < MANY_EMAILS
                || evidence.failedTrial
                || (evidence.concernsEmails && mail.progress().attempts() > 0);
    }

    private Verdict withoutBlame(Evidence evidence, long emails, boolean acceptedOnRetry) {
        if (isAccepting()) {
            return rateLimit(evidence, emails, acceptedOnRetry);
        }
        return acceptedOnRetry ? new Verdict.ServerFault() : NONE;
    }

    /** Whether the server has accepted an email that was claimed after this one was first refused. */
    private boolean isEmailAtFault(Mail mail, List<Attempt> earlier, Evidence evidence) {
        if (earlier.isEmpty()) {
            return false;
        }
        // Within one claim the order is unknown: an outage may have begun between the acceptance and the refusal.
        Instant refusedAt = (mail.progress().attempts() > 0 ? earlier.getFirst() : earlier.getLast()).at();
        return latestAcceptedClaim.isAfter(refusedAt)
                || (evidence.concernsEmails
                        && !latestAcceptedClaim.isBefore(earlier.getFirst().at()));
    }

    /** A requeue resets the due time. The operator may have changed something, so earlier attempts prove nothing. */
    private static boolean isSinceRequeue(Attempt attempt, Mail mail) {
        return attempt.at() != null && !attempt.at().isBefore(mail.dueAt());
    }

    private static List<Attempt> earlierRefusals(Mail mail, Reply reply) {
        String signature = signature(reply.code(), reply.text());
        return mail.log().stream()
                .filter(attempt -> isSinceRequeue(attempt, mail))
                .filter(attempt -> signature(attempt.code(), attempt.text()).equals(signature))
                .toList();
    }

    private Verdict rateLimit(Evidence evidence, long emails, boolean acceptedOnRetry) {
        return new Verdict.RateLimit(
                acceptedOnRetry ? emails >= MANY_EMAILS : advanceTrial(evidence, emails >= MOST_EMAILS));
    }

    /** Returns whether a trial of slower sending is running. One that does not reduce refusals restores the rate. */
    private boolean advanceTrial(Evidence evidence, boolean shouldStart) {
        long now = clock.getAsLong();
        Trial current = trial;
        if (current != null && now - current.start() >= TRIAL) {
            trial = null;
            double acceptedShare = (double) (accepted - current.accepted()) / (sends - current.sends());
            if (acceptedShare < MIN_ACCEPTED_SHARE) {
                nextTrial = now + NEXT_TRIAL_AFTER;
                evidence.failedTrial = true;
                pacer.restoreRate();
            }
        }
        if (trial == null && shouldStart && now - nextTrial >= 0) {
            trial = new Trial(now, sends, accepted);
        }
        return trial != null;
    }

    private Evidence note(Mail mail, Reply reply) {
        Evidence evidence = evidence(signature(reply.code(), reply.text()));
        if (!isSeveral(evidence)) {
            evidence.firstEmails.add(mail.id());
        }
        evidence.latestRefusals.addLast(new Send(sends, mail.id()));
        evidence.latestRefusals.removeIf(send -> send.number() <= sends - LATEST_SENDS);
        return evidence;
    }

    private Evidence evidence(String signature) {
        long now = clock.getAsLong();
        Evidence known = replies.remove(signature);
        Evidence evidence =
                known == null || (accepted > 0 && acceptedAt - known.seenAt > FORGET_AFTER) ? new Evidence() : known;
        evidence.seenAt = now;
        replies.put(signature, evidence);
        if (replies.size() > MAX_REPLIES) {
            replies.remove(replies.keySet().iterator().next());
        }
        return evidence;
    }

    private static boolean isSeveral(Evidence evidence) {
        return evidence.firstEmails.size() >= SEVERAL_EMAILS;
    }

    private boolean isAccepting() {
        return accepted > 0 && clock.getAsLong() - acceptedAt < ACCEPTING_WITHIN;
    }

    /** Returns the code and the first two words after it. The rest of a reply often holds an id, a time or an address. */
    private static String signature(int code, @Nullable String text) {
        String reply = String.valueOf(text);
        return WORD.matcher(reply.substring(reply.indexOf(String.valueOf(code)) + 1))
                .results()
                .map(MatchResult::group)
                .limit(2)
                .collect(Collectors.joining(" ", code + " ", ""));
    }
}
