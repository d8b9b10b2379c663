package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reply;
import java.util.List;
import java.util.Locale;

/** Sends a test mail past the outbox, for those who set up the relay. */
public interface RelayCheck {

    /** The first thing that is wrong. */
    enum Finding {
        WORKS, NAME_UNKNOWN, PORT_CLOSED,
        /** The port expects encryption from the first byte. */
        PORT_WANTS_TLS,
        /** The port speaks in clear at first. */
        PORT_WANTS_STARTTLS,
        NOT_ENCRYPTED, PASSWORD_REFUSED, SENDER_REFUSED, RECIPIENT_REFUSED,
        /** None of these; the reply says more. */
        OTHER,
        /** The server no longer accepts passwords. */
        OAUTH_REQUIRED,
        OAUTH_REFUSED,
        /** The account has reached a rate, connection or daily limit. */
        LIMIT_REACHED,
        /** The server is greylisting, or one of its lookups failed. */
        DEFERRED,
        /** The OAuth token endpoint could not be reached, or is overloaded. */
        OAUTH_UNAVAILABLE,
        /** No mail server is configured. */
        NOT_CONFIGURED,
        /** The server does not send to other domains without a login, or not for this account. */
        RELAY_DENIED,
        /** Nothing was sent, because this process captures emails to the recipient. */
        CAPTURED
    }

    record Result(Finding finding, Reply reply) {}

    /** Tests the primary provider, and then the fallback if there is one, with an email in this language. */
    List<ProviderCheck> runAll(EmailAddress recipient, Locale language);
}
