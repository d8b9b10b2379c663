package dev.bookpost.domain.outbox;

/** What came of an attempt to send a mail. How each is told from the others: {@code SmtpConnection}. */
public sealed interface SendOutcome {

    /** For the log of the mail. Null: there is nothing to tell. */
    default Reply reply() {
        return null;
    }

    /** @param local a relay takes this mail from anybody, so that it proves nothing: it is to its own domain */
    record Delivered(Reply reply, boolean local) implements SendOutcome {}

    /**
     * The relay refused the recipient or the message, or went silent after it had been told the recipient.
     *
     * @param forGood why no further attempt can succeed; null: one may
     * @param namesRecipient the relay blames this recipient or its domain
     * @param uncertain the relay had the whole message and may have delivered it
     * @param cause what the reply was recognised as
     * @param atRecipient it is the reply to RCPT, which the recipient's domain can dictate
     */
    record Rejected(
            Reply reply, Reason forGood, boolean namesRecipient, boolean uncertain, RejectionCause cause,
            boolean atRecipient) implements SendOutcome {

        public Rejected(Reply reply, Reason forGood, boolean namesRecipient, boolean uncertain) {
            this(reply, forGood, namesRecipient, uncertain, RejectionCause.OTHER, false);
        }

        /** A rejection that concerns our account or process, not the email or its recipient. */
        public static Rejected because(RejectionCause cause, Reply reply) {
            return new Rejected(reply, null, false, false, cause, false);
        }
    }

    /** The relay never got as far as the recipient. */
    record Unreachable(Reply reply, RelayState why) implements SendOutcome {

        public Unreachable(Reply reply) {
            this(reply, RelayState.UNREACHABLE);
        }
    }

    /** The mail cannot be composed or addressed; the relay was not asked. */
    record Unsendable(Reply reply) implements SendOutcome {}

    /** The attempt was not begun. */
    record NotStarted() implements SendOutcome {}

    /**
     * Kafka has a record of the mail. The consumer that reads it sends the mail.
     *
     * @param position where the record is, or null if that is unknown
     */
    record Published(String position) implements SendOutcome {
    }
}
