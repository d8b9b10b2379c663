package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.providers.ForwardingGateway;
import dev.bookpost.domain.outbox.runtime.EmailNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decrypts payloads for another gateway. An email encrypted with another key stays queued, and is reported. */
@NullMarked
public final class DecryptingGateway extends ForwardingGateway {

    private static final Logger log = LoggerFactory.getLogger(DecryptingGateway.class);
    private static final Reply MISSING_KEY = new Reply(
            0,
            "The email was encrypted with a secret key (BOOKPOST_SECRET_KEY, secretKey or bookpost.outbox.secret-key) that this process does not have.");

    private final PayloadCipher cipher;
    private final Duration reportFor;
    private volatile long reportUntil = System.nanoTime();

    /** Takes the retry delay, after which an unreadable email comes up again if it is still there. */
    public DecryptingGateway(MailGateway next, PayloadCipher cipher, Duration retryDelay) {
        super(next);
        this.cipher = cipher;
        this.reportFor = retryDelay.plusMinutes(1);
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        Mail mail = request.mail();
        Optional<String> contents = cipher.decrypt(mail.contents());
        if (contents.isPresent()) {
            return super.submit(request.withContents(contents.get()));
        }
        if (!isKeyMissing()) {
            log.error("Email {} stays queued. {}", EmailNames.of(mail), MISSING_KEY.text());
        }
        reportUntil = System.nanoTime() + reportFor.toNanos();
        return new SendReceipt(Rejected.because(RejectionCause.MISSING_KEY, MISSING_KEY));
    }

    private boolean isKeyMissing() {
        return System.nanoTime() - reportUntil < 0;
    }

    @Override
    public boolean combines(Mail mail) {
        return super.combines(mail) && cipher.decrypt(mail.contents()).isPresent();
    }

    @Override
    public List<SendReceipt> submitTogether(List<SendRequest> siblings) {
        return super.submitTogether(siblings.stream()
                .map(sibling -> sibling.withContents(
                        cipher.decrypt(sibling.mail().contents()).orElseThrow()))
                .toList());
    }

    @Override
    public Mail decrypted(Mail mail) {
        return super.decrypted(
                cipher.decrypt(mail.contents()).map(mail::withContents).orElse(mail));
    }

    @Override
    public Optional<Unreachable> problem() {
        return isKeyMissing() ? Optional.of(new Unreachable(MISSING_KEY, RelayState.KEY_MISSING)) : super.problem();
    }
}
