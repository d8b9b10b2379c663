package dev.bookpost.application.outbox.runtime;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.ForwardingGateway;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Passes emails to allowed recipients on, and captures all others. Each email has one envelope recipient, whatever its
 * headers list.
 */
@NullMarked
public final class AllowListGateway extends ForwardingGateway {

    private final Predicate<String> isAllowed;
    private final MailGateway capture;

    public AllowListGateway(Predicate<String> isAllowed, MailGateway next, MailGateway capture) {
        super(next);
        this.isAllowed = isAllowed;
        this.capture = capture;
    }

    @Override
    public boolean captures(Mail mail) {
        return !isAllowed.test(mail.recipient()) || super.captures(mail);
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        return isAllowed.test(request.mail().recipient()) ? super.submit(request) : capture.submit(request);
    }

    @Override
    public boolean combines(Mail mail) {
        return !captures(mail) && super.combines(mail);
    }

    @Override
    public Optional<Unreachable> problem() {
        return super.problem().or(capture::problem);
    }
}
