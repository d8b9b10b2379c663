package dev.bookpost.smtp.outbox.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.capture.CaptureRepository.NewCapture;
import dev.bookpost.domain.outbox.capture.Captures;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.runtime.EmailNames;
import dev.bookpost.smtp.outbox.mime.Mailboxes;
import dev.bookpost.smtp.outbox.mime.MessageWriter;
import dev.bookpost.smtp.outbox.mime.StoredMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Composes each email as for a mail server, and stores it instead of sending it.
 *
 * <p>A capture does not end an outage, lift a suppression or count toward the rate limit. If the database refuses to store a
 * capture, the email stays queued and is retried for three days.
 */
@NullMarked
public record CaptureGateway(MessageWriter writer, CaptureRepository repository, PayloadCipher cipher)
        implements MailGateway {

    private static final Logger log = LoggerFactory.getLogger(CaptureGateway.class);
    private static final int MAX_EMAILS = 1_000;
    private static final long MAX_BYTES = 50L * 1024 * 1024;
    private static final int MAX_SUBJECT = 500;

    @Override
    public SendOutcome send(Mail mail) {
        NewCapture email;
        try {
            email = writer.write(mail, source -> toCapture(mail, source));
        } catch (IOException logged) {
            return new SendOutcome.Unsendable(new Reply(0, String.valueOf(logged.getMessage())));
        }
        try {
            repository.add(email);
            repository.trim(MAX_EMAILS, MAX_BYTES); // after the commit, so the last of several senders sees them all
        } catch (RuntimeException e) {
            // The outer message quotes the statement, which may hold the email.
            log.atWarn()
                    .addKeyValue("mail", mail.id())
                    .setCause(e.getCause())
                    .log("Could not capture email {}. It stays queued", EmailNames.of(mail));
            return new SendOutcome.Unreachable(
                    new Reply(0, "The database did not store the captured email. See the log."));
        }
        log.atInfo()
                .addKeyValue("mail", mail.id())
                .addKeyValue("reference", mail.reference())
                .log("Email {} was captured instead of being sent", EmailNames.of(mail));
        return new SendOutcome.Delivered(Captures.REPLY, false);
    }

    private NewCapture toCapture(Mail mail, byte[] source) throws MessagingException {
        MimeMessage message = new StoredMessage(source);
        Set<String> addresses = new HashSet<>(Set.of(mail.recipient()));
        for (String header : List.of("To", "Cc")) {
            Mailboxes.addressesIn(message, header).stream()
                    .flatMap(listed -> EmailAddress.parseAnyHost(listed.getAddress()).stream())
                    .forEach(address -> addresses.add(address.value()));
        }
        String subject = requireNonNullElse(message.getSubject(), "");
        byte[] start = subject.codePoints()
                .limit(MAX_SUBJECT)
                .mapToObj(Character::toString)
                .collect(Collectors.joining())
                .getBytes(UTF_8);
        CaptureEncoding encoding = new CaptureEncoding(cipher);
        return new NewCapture(
                mail.id(), mail.recipient(), addresses, source.length, encoding.encode(start), encoding.encode(source));
    }
}
