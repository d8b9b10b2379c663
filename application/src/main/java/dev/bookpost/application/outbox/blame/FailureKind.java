package dev.bookpost.application.outbox.blame;

import org.jspecify.annotations.NullMarked;

/**
 * The kinds of failure, and how each is treated.
 *
 * <p>For example, the row {@link #UNKNOWN} says this about {@code 554 Transaction failed}. If the email is at fault, it
 * loses an attempt. If three messages in a row get such a reply, they are not at fault. The sender's emails that have
 * got a 554 then wait, and move to the fallback if the failure lasts.
 *
 * <p>{@code FailureTableTest} compares the rows with the tables in docs/operating/delivery.md and docs/failover.md.
 */
@NullMarked
enum FailureKind {
    /**
     * No connection, {@code 421} as the greeting, or an API that is down. A failure to connect widens the scope to
     * {@code PROVIDER}.
     */
    UNAVAILABLE(Cost.NOTHING, 1, Scope.ACCOUNT, Failover.AT_ONCE),
    /** {@code 535 Bad credentials} */
    LOGIN(Cost.NOTHING, 1, Scope.PROVIDER, Failover.AT_ONCE),
    /** {@code 550 5.4.5 Daily limit exceeded} */
    QUOTA(Cost.NOTHING, 1, Scope.ACCOUNT, Failover.AT_ONCE),
    /**
     * {@code 454 Throttling failure}. It only slows the pace. Its scope applies once no email has got past it for a
     * minute. At RCPT, it is treated like other replies there.
     */
    RATE_LIMIT(Cost.TIME, 1, Scope.ACCOUNT, Failover.NEVER),
    /** {@code 550 Sender address rejected} */
    SENDER(Cost.TIME, 1, Scope.SAME_REPLY, Failover.NEVER),
    /** Any other failure at MAIL, where the server has seen only the sender. */
    UNKNOWN_AT_MAIL(Cost.TIME, 1, Scope.SENDER, Failover.IF_IT_LASTS),
    /** A reply in which the server blames itself, such as {@code 421 4.3.0 Temporary system problem}. */
    SERVER_ERROR(Cost.ATTEMPT, 1, Scope.SAME_REPLY, Failover.IF_IT_LASTS),
    /** {@code 554 Transaction failed}, or a connection that breaks during the message. */
    UNKNOWN(Cost.ATTEMPT, Streak.SEVERAL, Scope.SAME_REPLY, Failover.IF_IT_LASTS),
    /**
     * {@code 554 Relay access denied} at RCPT. Bad addresses often come together, so it takes a streak of five. It
     * never fails over: if the recipient is the problem, a fallback would accept the email and then bounce it.
     */
    UNKNOWN_AT_RCPT(Cost.ATTEMPT, 5, Scope.SAME_REPLY, Failover.NEVER),
    /** {@code 450 4.2.0 Greylisted}. {@code MailRules} does not count it during its first hour. */
    GREYLISTING(Cost.ATTEMPT, 5, Scope.EMAIL, Failover.NEVER),
    /** {@code 552 5.2.2 Mailbox full}. This and the next two are final: if one counts, the email is dead at once. */
    RECIPIENT(Cost.ATTEMPT, Streak.MAX_LENGTH, Scope.SAME_REPLY, Failover.NEVER),
    /** {@code 550 5.1.1 User unknown} */
    MISSING_MAILBOX(Cost.ATTEMPT_EVEN_WITH_RETRY_FOR, Streak.MAX_LENGTH, Scope.SAME_REPLY, Failover.NEVER),
    /** {@code 552 5.3.4 Message too big} */
    INVALID_MESSAGE(Cost.ATTEMPT_EVEN_WITH_RETRY_FOR, Integer.MAX_VALUE, Scope.EMAIL, Failover.NEVER),
    /**
     * No reply after the whole message, so the provider may have the email. It uses an attempt even if the email did
     * not cause it, which limits duplicates. {@link Retries} makes an exception for a provider that deduplicates.
     */
    LOST_REPLY(Cost.ATTEMPT_EVEN_WITH_RETRY_FOR, 1, Scope.SENDER, Failover.IF_IT_LASTS);

    /** What the failure costs its email, which depends on whether the email is at fault. */
    enum Cost {
        /**
         * An email that is not at fault waits without a limit, as during a quota. One that is at fault, as when only
         * its recipient is over a limit, is given up after three days.
         */
        NOTHING,
        /** At fault or not, the email uses no attempt, and is given up after three days. */
        TIME,
        /**
         * An email that is at fault uses an attempt. If it is not, or with {@code retry-for}, this is like
         * {@link #TIME}.
         */
        ATTEMPT,
        /** Like {@link #ATTEMPT}, but {@code retry-for} changes nothing. */
        ATTEMPT_EVEN_WITH_RETRY_FOR
    }

    /**
     * Which emails wait if the failure is not the email's own fault. {@link Failure#scope} adjusts it to the SMTP
     * command that failed.
     */
    enum Scope {
        /** Only the email that failed. */
        EMAIL,
        /** The sender's emails whose latest attempt got the same reply code. Untried emails are still sent. */
        SAME_REPLY,
        /** All of the sender's emails. */
        SENDER,
        /**
         * Every email for the first minute, by a pause. After that it is like {@link #SENDER}, because a limit that
         * sounds like the account's may apply to only one sender or recipient. If it came after the message, each
         * untried urgent email also gets one try.
         */
        ACCOUNT,
        /** Every email, by a pause, for as long as the failure lasts. */
        PROVIDER
    }

    /** When emails move to the fallback, if the primary accepts none. */
    enum Failover {
        AT_ONCE,
        /**
         * After 30 seconds (half of {@code retry-delay}). The refused emails may just be a run of spam, which must not
         * be sent through the second account too.
         */
        IF_IT_LASTS,
        NEVER
    }

    final Cost cost;

    /**
     * The length of the streak at which the emails are no longer taken to be at fault. With 1, even the first is not.
     */
    final int inARow;

    final Scope scope;
    final Failover failover;

    FailureKind(Cost cost, int inARow, Scope scope, Failover failover) {
        this.cost = cost;
        this.inARow = inARow;
        this.scope = scope;
        this.failover = failover;
    }

    /** Whether the reply can be about the email itself, such as its contents or its recipient. */
    boolean mayBeAboutEmail() {
        return cost == Cost.ATTEMPT || cost == Cost.ATTEMPT_EVEN_WITH_RETRY_FOR;
    }
}
