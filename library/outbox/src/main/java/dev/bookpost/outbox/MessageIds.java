package dev.bookpost.outbox;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.AddedEmail;
import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.smtp.outbox.mime.MessageHeaders;
import dev.bookpost.wiring.outbox.ProviderChoice;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Gives an application's message the Message-ID with which it will be sent, so that the application can match replies.
 *
 * <p>After a repeated deduplication key, the message gets the first email's id. It keeps an id that is never sent if
 * that cannot be read, as under SERIALIZABLE or when the PostgreSQL role may not read the tables. The sent id also
 * differs if the sending process has another
 * {@code from} domain, or only one of the two processes combines recipients.
 */
@NullMarked
record MessageIds(Sending sending) {
    /** The ids that we have left in messages. A reused message must not keep one, because it identifies another email. */
    private static final Map<MimeMessage, @Nullable String> GENERATED =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** Saves the changes of a message, and returns whether the application has chosen its Message-ID. */
    static boolean saveChanges(MimeMessage message) throws MessagingException {
        boolean isGenerated = Objects.equals(GENERATED.get(message), message.getMessageID());
        boolean hasOwnId = MessageHeaders.saveChanges(message, !isGenerated);
        if (!hasOwnId) {
            GENERATED.put(message, message.getMessageID());
        }
        return hasOwnId;
    }

    /** Returns the id that the siblings of a message share, or null if each is sent with its own. */
    @Nullable
    UUID sharedId(EncodedEmail first, Envelope envelope) {
        ProviderChoice providers = sending.providers();
        boolean isShared = first.contentKey() != null
                && providers.options().combinedRecipients()
                && providers.usesPlainMailServer()
                && providers.allows(first.message().recipient().value());
        return isShared ? envelope.sharedId() : null;
    }

    /** Sets the Message-ID, if the store has returned its code. After a repeated key, it is an earlier email's. */
    void writeTo(MimeMessage message, EncodedEmail first, AddedEmail added) {
        Optional<TrackingCode> code = added.code();
        if (code.isPresent()) {
            String messageId = "<" + code.get().text() + "@" + senderOf(first).domain() + ">";
            try {
                message.setHeader("Message-ID", messageId);
                GENERATED.put(message, messageId);
            } catch (MessagingException readOnly) { // throwing would make the caller repeat an email that is stored
                LoggerFactory.getLogger(MessageIds.class)
                        .warn("Could not give the message of email {} its Message-ID", added.id(), readOnly);
            }
        }
    }

    private EmailAddress senderOf(EncodedEmail email) {
        String own = email.message().content().from();
        return sending.from() == null && own != null ? new EmailAddress(own) : requireNonNull(sending.defaultFrom());
    }
}
