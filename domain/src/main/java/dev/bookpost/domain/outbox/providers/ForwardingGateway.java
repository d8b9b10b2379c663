package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Passes every call on to another gateway, so that a wrapper overrides only what it changes. To see every email, override
 * {@link #submit} and {@link #submitTogether}. {@code send} calls {@code submit}.
 */
@NullMarked
public abstract class ForwardingGateway implements MailGateway {

    private final MailGateway next;

    /** Wraps the given gateway. */
    protected ForwardingGateway(MailGateway next) {
        this.next = next;
    }

    @Override
    public SendOutcome send(Mail mail) {
        return submit(new SendRequest(mail, () -> false)).outcome();
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        return next.submit(request);
    }

    @Override
    public boolean recognisesRepeats() {
        return next.recognisesRepeats();
    }

    @Override
    public Mail decrypted(Mail mail) {
        return next.decrypted(mail);
    }

    @Override
    public boolean captures(Mail mail) {
        return next.captures(mail);
    }

    @Override
    public boolean combines(Mail mail) {
        return next.combines(mail);
    }

    @Override
    public List<SendReceipt> submitTogether(List<SendRequest> copies) {
        return next.submitTogether(copies);
    }

    @Override
    public Optional<SendOutcome.Unreachable> problem() {
        return next.problem();
    }

    @Override
    public long settingsRevision(boolean hasPause) {
        return next.settingsRevision(hasPause);
    }
}
