package dev.bookpost.domain.outbox;

/** Why a mail is dead, or was discarded. */
public enum Reason {
    /** The relay refused it for good. */
    REFUSED,
    /** The relay says that its address does not exist. Later mails to this address end as {@link #SUPPRESSED}. */
    NO_SUCH_ADDRESS,
    /** It was rejected as often as is allowed. */
    ATTEMPTS,
    /** It was rejected for three days, although the relay was at fault. */
    GIVEN_UP,
    /** The process that was sending it vanished, again and again. */
    LOST,
    /** It cannot be composed or addressed. */
    UNSENDABLE,
    /** Its address does not exist, as a relay has said before. */
    SUPPRESSED,
    /** An operator discarded it. If it is dead, it is over the limit per recipient that an operator has set. */
    OPERATOR,
    /** It was dead for so long that its contents had to go. */
    TOO_OLD,
    /** The transaction that caused it rolled back. That is no loss, and the email stays only in case it was meant to be sent. */
    ROLLED_BACK
}
