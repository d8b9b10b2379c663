package dev.bookpost.wiring.outbox;

import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.capture.CapturedEmails;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.contents.KeptSubjects;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.smtp.outbox.capture.CaptureReader;
import dev.bookpost.smtp.outbox.mime.CopiedMessage;
import dev.bookpost.smtp.outbox.mime.Subjects;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Shows queued and captured emails to operators, decrypted if this process has the key. */
@NullMarked
public record EmailPreviews(MailPreview composer, PayloadCipher cipher) implements MailPreview {

    /** Returns previews that can decrypt, but show nothing. */
    public static EmailPreviews withoutComposer(PayloadCipher cipher) {
        return new EmailPreviews((mail, part) -> Optional.empty(), cipher);
    }

    @Override
    public Optional<String> show(Mail mail, Part part) {
        return cipher.decrypt(mail.contents()).flatMap(contents -> composer.show(mail.withContents(contents), part));
    }

    @Override
    public Optional<CapturedEmails> readerOf(CaptureRepository captures) {
        return Optional.of(new CaptureReader(captures, cipher));
    }

    @Override
    public Optional<String> subjectOf(Mail mail) {
        return cipher.decrypt(mail.contents()).map(mail::withContents).flatMap(Subjects::of);
    }

    @Override
    public Optional<CapturedMessage> messageOf(Mail mail) {
        return show(mail, Part.SOURCE)
                .map(source -> source.getBytes(StandardCharsets.UTF_8))
                .map(source -> CaptureReader.parse(
                        new CapturedEmail(mail.id(), mail.recipient(), null, mail.dueAt(), source.length), source));
    }

    @Override
    public Optional<String> readKeptSubject(String stored) {
        return new KeptSubjects(cipher).decode(stored);
    }

    @Override
    public Map<String, String> addressHeadersOf(CapturedMessage message) {
        return CaptureReader.addressHeadersOf(message);
    }

    @Override
    public boolean canDecrypt(Mail mail) {
        return cipher.decrypt(mail.contents()).isPresent();
    }

    @Override
    public String contentsOfCopy(Mail mail, Instant queuedAt) {
        return MessageContent.isPayloadOf(mail)
                ? cipher.editMessage(mail.contents(), payload -> CopiedMessage.redate(payload, queuedAt))
                : mail.contents();
    }
}
