package dev.bookpost.application.outbox.internal;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Passes emails to allowed recipients on, and captures all others. Each email has one envelope recipient, whatever its
 * headers list. It must be the outermost gateway, because the others do not pass on {@link #captures}.
 */
@NullMarked
public record AllowListGateway(Predicate<String> isAllowed, MailGateway next, MailGateway capture)
        implements MailGateway {

    @Override
    public boolean captures(Mail mail) {
        return !isAllowed.test(mail.recipient());
    }

    @Override
    public SendOutcome send(Mail mail) {
        return send(mail, () -> false);
    }

    @Override
    public SendOutcome send(Mail mail, BooleanSupplier mayKeepWaiting) {
        return submit(new SendRequest(mail, mayKeepWaiting)).outcome();
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        return (captures(request.mail()) ? capture : next).submit(request);
    }

    @Override
    public boolean combines(Mail mail) {
        return !captures(mail) && next.combines(mail);
    }

    @Override
    public List<SendReceipt> submitTogether(List<SendRequest> copies) {
        return next.submitTogether(copies);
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
    public Optional<Unreachable> problem() {
        return next.problem().or(capture::problem);
    }

    @Override
    public List<Mail> lockDue(OutboxRepository outbox, int limit) {
        return next.lockDue(outbox, limit);
    }

    @Override
    public Optional<Mail> lockLost(OutboxRepository outbox) {
        return next.lockLost(outbox);
    }
}
