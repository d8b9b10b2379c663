package dev.bookpost.application.outbox.internal.blame;

import org.jspecify.annotations.NullMarked;

/** The table of failures. The delivery guide has the same table, and a test compares the two. */
@NullMarked
enum FailureKind {
    /** No connection, or an API that is down. */
    UNAVAILABLE(Cost.NOTHING, 1, Scope.ACCOUNT, Failover.AT_ONCE),
    /** {@code 535 Bad credentials} */
    LOGIN(Cost.NOTHING, 1, Scope.PROVIDER, Failover.AT_ONCE),
    /** {@code 550 5.4.5 Daily limit exceeded} */
    QUOTA(Cost.NOTHING, 1, Scope.ACCOUNT, Failover.AT_ONCE),
    /** {@code 454 Throttling failure} */
    RATE_LIMIT(Cost.TIME, 1, Scope.ACCOUNT, Failover.NEVER),
    /** {@code 550 Sender address rejected} */
    SENDER(Cost.TIME, 1, Scope.SAME_REPLY, Failover.NEVER),
    /** Any other failure at MAIL, where the server has seen only the sender. */
    UNKNOWN_AT_MAIL(Cost.TIME, 1, Scope.SENDER, Failover.IF_IT_LASTS),
    /** The server blames itself: {@code 421 4.3.0 Temporary system problem} */
    SERVER_ERROR(Cost.ATTEMPT, 1, Scope.SAME_REPLY, Failover.IF_IT_LASTS),
    /** {@code 554 Transaction failed}, or a connection that breaks during the message. */
    UNKNOWN(Cost.ATTEMPT, Streak.SEVERAL, Scope.SAME_REPLY, Failover.IF_IT_LASTS),
    /** {@code 554 Relay access denied}. A fallback would only bounce a recipient whom the primary refuses. */
    UNKNOWN_AT_RCPT(Cost.ATTEMPT, 5, Scope.SAME_REPLY, Failover.NEVER),
    /** {@code 450 4.2.0 Greylisted}. The domain's rules excuse its first hour. */
    GREYLISTING(Cost.ATTEMPT, 5, Scope.EMAIL, Failover.NEVER),
    /** {@code 552 5.2.2 Mailbox full}. This and the next two make the email dead as soon as they count. */
    RECIPIENT(Cost.ATTEMPT, Streak.MAX_LENGTH, Scope.SAME_REPLY, Failover.NEVER),
    /** {@code 550 5.1.1 User unknown} */
    MISSING_MAILBOX(Cost.ATTEMPT_IN_ANY_MODE, Streak.MAX_LENGTH, Scope.SAME_REPLY, Failover.NEVER),
    /** {@code 552 5.3.4 Message too big} */
    INVALID_MESSAGE(Cost.ATTEMPT_IN_ANY_MODE, Integer.MAX_VALUE, Scope.EMAIL, Failover.NEVER),
    /** The provider may have the email. Unless it would recognise a repeat, this counts whoever is at fault. */
    LOST_REPLY(Cost.ATTEMPT_IN_ANY_MODE, 1, Scope.SENDER, Failover.IF_IT_LASTS);

    /** What the failure costs an email that is at fault. One that is not at fault loses at most time. */
    enum Cost {
        /** Like {@link #TIME}, but an email that is not at fault waits without a limit. */
        NOTHING,
        /** The email is given up after three days, or after {@code retry-for}. */
        TIME,
        /** One of its three attempts. With {@code retry-for}, only time. */
        ATTEMPT,
        ATTEMPT_IN_ANY_MODE
    }

    /** Which emails wait if the failure is not the email's own fault. See {@link Failure#scope} for the stages. */
    enum Scope {
        /** No others. */
        EMAIL,
        /** Those of its sender whose last attempt got the same reply code. */
        SAME_REPLY,
        SENDER,
        /** All of them for a minute. The limit may be on one party, so after that untried emails get their try. */
        ACCOUNT,
        PROVIDER
    }

    /** When emails move to the fallback, if the primary accepts none. */
    enum Failover {
        AT_ONCE,
        /** After half of {@code retry-delay}. A run of spam must not reach the second account. */
        IF_IT_LASTS,
        NEVER
    }

    final Cost cost;

    /** When this many messages in a row fail in this way, it is not taken for their own fault. */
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
        return cost == Cost.ATTEMPT || cost == Cost.ATTEMPT_IN_ANY_MODE;
    }
}
