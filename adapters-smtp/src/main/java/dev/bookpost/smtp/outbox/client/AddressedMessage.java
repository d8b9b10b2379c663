package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.smtp.outbox.mime.ComposedMessage;
import dev.bookpost.smtp.outbox.mime.MessageHeaders;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A finished message, and whom it goes to.
 *
 * @param combined null unless it goes to several recipients, of whom {@code recipient} is the first
 */
@NullMarked
record AddressedMessage(
        MimeMessage message,
        EmailAddress recipient,
        Envelope envelope,
        @Nullable CombinedRecipients combined) {

    AddressedMessage(ComposedMessage composed, @Nullable CombinedRecipients combined) {
        this(composed.message(), composed.recipient(), composed.envelope(), combined);
    }

    AddressedMessage withEnvelopeSender(String address) {
        Envelope changed = new Envelope(
                envelope.recipient(),
                address,
                envelope.keepsMessageId(),
                envelope.retriesRefused(),
                envelope.sensitive(),
                envelope.sharedId(),
                envelope.trace());
        return new AddressedMessage(message, recipient, changed, combined);
    }

    /** Returns the addresses for RCPT. */
    List<String> spellings() {
        return combined == null ? List.of(envelope.spellingOf(recipient.value())) : combined.spellings();
    }

    InternetAddress[] recipients() throws AddressException {
        return new InternetAddress[] {new InternetAddress(spellings().getFirst())};
    }

    /** Returns the argument of MAIL FROM, if the email has an envelope sender of its own. */
    Optional<String> ownReturnPath() {
        return Envelope.NO_SENDER.equals(envelope.sender())
                ? Optional.of(Envelope.NO_SENDER)
                : ownSender().map(address -> "<" + envelope.sender() + ">");
    }

    /** Returns the address that the mail server takes for the sender, given the one that is configured. */
    EmailAddress sender(@Nullable EmailAddress configured) throws MessagingException {
        EmailAddress address = ownSender().orElse(configured);
        return address == null ? MessageHeaders.from(message) : address;
    }

    private Optional<EmailAddress> ownSender() {
        return Optional.ofNullable(envelope.sender())
                .flatMap(spelled -> EmailAddress.parseAnyHost(spelled)
                        .filter(address -> address.value().equalsIgnoreCase(spelled)));
    }
}
