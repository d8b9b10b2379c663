package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.health.DeliveryFigures;
import dev.bookpost.domain.outbox.resend.LossStatus;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Reads what is known about emails that an operator has already found: their contents, subjects and fate. */
@NullMarked
public record EmailDetails(OperatorTransactions transactions, Operator operator) {

    /**
     * Returns an unfinished email with its contents, in which our own tokens are masked.
     *
     * @throws Operator.NotPermitted if {@link #hidesContents} is true
     */
    public Optional<Mail> contents(UUID id) {
        Optional<Mail> mail = transactions.manage(repository -> repository.findUnfinished(id));
        if (mail.filter(this::isHidden).isPresent()) {
            throw new Operator.NotPermitted();
        }
        return mail.map(Mail::masked);
    }

    /** Whether the email still has contents, but this operator may not see them. */
    public boolean hidesContents(UUID id) {
        return !operator.mayReadContents()
                && transactions
                        .manage(repository -> repository.findUnfinished(id))
                        .filter(this::isHidden)
                        .isPresent();
    }

    private boolean isHidden(Mail mail) {
        return !operator.mayReadContentsOf(mail);
    }

    /** Returns the subjects that were kept with these emails, which every operator may see. */
    public Map<UUID, String> subjects(MailPreview preview, List<TrackedMail> emails) {
        Map<UUID, String> subjects = new HashMap<>();
        transactions
                .manage(repository ->
                        repository.subjects(emails.stream().map(TrackedMail::id).toList()))
                .forEach((id, stored) ->
                        preview.readKeptSubject(stored).ifPresent(subject -> subjects.put(id, subject)));
        return subjects;
    }

    /** Adds what is known about the emails at their provider, and about their loss. */
    public List<EmailStatus> withStatus(List<TrackedMail> mails) {
        List<UUID> ids = mails.stream().map(TrackedMail::id).toList();
        Map<UUID, Delivery> records = deliveries(ids);
        LossQueries queries = new LossQueries(transactions);
        Map<UUID, LossStatus> losses = queries.statusOf(ids);
        Set<UUID> setAside = queries.setAsideAmong(mails);
        return mails.stream()
                .map(mail -> new EmailStatus(
                        mail,
                        records.get(mail.id()),
                        losses.getOrDefault(mail.id(), LossStatus.NONE),
                        setAside.contains(mail.id())))
                .toList();
    }

    /** Returns those of the bounced emails that never left their provider. */
    public Set<UUID> notSent(List<DeliveryFigures.BouncedEmail> bounced) {
        return deliveries(bounced.stream().map(DeliveryFigures.BouncedEmail::id).toList()).entrySet().stream()
                .filter(record -> record.getValue().failure() != null)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Map<UUID, Delivery> deliveries(List<UUID> ids) {
        return ids.isEmpty()
                ? Map.of()
                : transactions.manage(repository -> repository.deliveries().find(ids));
    }
}
