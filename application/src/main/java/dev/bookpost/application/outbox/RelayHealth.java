package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.*;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Published;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendOutcome.Unsendable;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * What this process has learnt about the relay from its own attempts: whether it can be reached, and whose fault a
 * rejection is.
 */
final class RelayHealth {

    /** A relay that rejects so many different mails in a row is at fault... */
    private static final int REJECTIONS = 5;
    /** ...even if it blames the recipients: then it cannot look up their domains. */
    private static final int REJECTIONS_OF_RECIPIENTS = 20;

    private static final long SHORTEST_PAUSE = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE = TimeUnit.MINUTES.toNanos(1);

    private static final long LONGEST_RETRY = TimeUnit.MINUTES.toNanos(65);

    private final Set<UUID> rejected = new HashSet<>();
    private final Set<UUID> rejectedWithoutBlame = new HashSet<>();
    private long pause;
    private long pauseEnds;
    private RelayState trouble;
    private String lastError;
    private RelayState accountTrouble;
    private long accountTroubleAt;

    /** @return whether the relay, and not the mail, is the cause of this outcome */
    synchronized boolean learn(UUID mailId, SendOutcome outcome) {
        return switch (outcome) {
            case Delivered delivered -> {
                accountTrouble = null;
                pause = 0;
                if (!delivered.local()) { // a relay that denies relaying still takes the studio's own mail
                    rejected.clear();
                    rejectedWithoutBlame.clear();
                }
                yield false;
            }
            case Rejected conflict when conflict.uncertain() && !Silence.isShownBy(conflict) -> {
                pause = 0;
                yield false;
            }
            case Rejected silence when silence.uncertain() -> {
                pause = Math.min(pause, 1); // one mail at a time is enough: its content may be the cause
                pause(RelayState.UNREACHABLE, silence.reply());
                yield false; // an endless row of mails that arrive would be worse
            }
            case Rejected rejection when concernsOurAccount(rejection) -> {
                learnAboutAccount(rejection);
                yield true;
            }
            case Rejected rejection -> {
                pause = 0;
                lastError = rejection.reply().withoutAddresses();
                if (accountTrouble == RelayState.THROTTLED) { // it would hide that every email is now rejected
                    accountTrouble = null;
                }
                yield isOneOfMany(mailId, rejection);
            }
            case Unreachable unreachable -> {
                pause(unreachable.why(), unreachable.reply());
                yield true;
            }
            case Unsendable unsendable -> false;
            case NotStarted notStarted -> false;
            case Published published -> {
                pause = 0;
                yield false;
            }
        };
    }

    private static boolean concernsOurAccount(Rejected rejection) {
        return rejection.cause() != RejectionCause.OTHER && rejection.cause() != RejectionCause.GREYLISTING;
    }

    private void learnAboutAccount(Rejected rejection) {
        switch (rejection.cause()) {
            case QUOTA -> pauseOrShow(RelayState.QUOTA_EXCEEDED, rejection);
            case AUTHENTICATION -> pauseOrShow(RelayState.PASSWORD_REFUSED, rejection);
            case SENDER -> show(RelayState.SENDER_REFUSED, rejection); // other emails may have another sender
            case RATE_LIMIT, CONNECTION_LIMIT -> show(RelayState.THROTTLED, rejection);
            default -> { } // the mail server was not involved
        }
    }

    /** A stranger's domain can dictate the reply to RCPT, so that reply never pauses other emails. */
    private void pauseOrShow(RelayState why, Rejected rejection) {
        if (rejection.atRecipient()) {
            show(why, rejection);
        } else {
            pause(why, rejection.reply());
        }
    }

    /** Operators see the state until an email is accepted. */
    private void show(RelayState why, Rejected rejection) {
        pause = 0;
        accountTrouble = why;
        accountTroubleAt = System.nanoTime();
        lastError = rejection.reply().withoutAddresses();
    }

    private boolean isOneOfMany(UUID mailId, Rejected rejection) {
        if (rejected.size() < REJECTIONS_OF_RECIPIENTS) {
            rejected.add(mailId);
        }
        if (!rejection.namesRecipient() && rejectedWithoutBlame.size() < REJECTIONS) {
            rejectedWithoutBlame.add(mailId);
        }
        return rejected.size() == REJECTIONS_OF_RECIPIENTS
                || !rejection.namesRecipient() && rejectedWithoutBlame.size() == REJECTIONS;
    }

    synchronized RelayState state() {
        boolean rejecting = rejected.size() == REJECTIONS_OF_RECIPIENTS || rejectedWithoutBlame.size() == REJECTIONS;
        boolean lately = pause > 0 && System.nanoTime() - pauseEnds < 2 * LONGEST_PAUSE; // else nothing was tried since
        if (!lately && accountTrouble != null && System.nanoTime() - accountTroubleAt < LONGEST_RETRY) {
            return accountTrouble;
        }
        return lately ? trouble : rejecting ? RelayState.REJECTING : RelayState.REACHABLE;
    }

    /** Returns why the last attempt failed, or null if the mail server has answered normally since. */
    synchronized RelayState outage() {
        return pause > 0 ? trouble : null;
    }

    synchronized String lastError() {
        return lastError;
    }

    private void pause(RelayState why, Reply reply) {
        trouble = why;
        lastError = why == RelayState.SENDER_REFUSED ? reply.text() : reply.withoutAddresses();
        if (!isPaused()) { // several senders notice the same outage
            // A quota is probed more often: the server is up, and may accept emails again at any moment.
            long longer = why == RelayState.QUOTA_EXCEEDED ? pause * 9 / 8 : 2 * pause;
            pause = Math.clamp(longer, SHORTEST_PAUSE, LONGEST_PAUSE);
            pauseEnds = System.nanoTime() + pause;
        }
    }

    /** During a pause nothing is sent, and nothing claimed. */
    synchronized boolean isPaused() {
        return pause > 0 && System.nanoTime() - pauseEnds < 0;
    }

    /** Because somebody asks. If an attempt still fails that began before, the next one follows soon. */
    synchronized void endPause() {
        pause = Math.min(pause, 1);
        pauseEnds = System.nanoTime();
    }

    /** Whether the relay was away at the last attempt, so that one mail is enough for the next. */
    synchronized boolean isUnproved() {
        return pause > 0;
    }
}
