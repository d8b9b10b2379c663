package dev.bookpost.application.outbox.operations;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.capture.MailPreview;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** What one operator can see of the captured emails and do with them. */
@NullMarked
public record CapturedInbox(Operations operations, MailPreview preview) {

    /**
     * Returns captured emails, newest first. Their subjects are null, and are not searched, unless the operator may read
     * contents. Subjects may be encrypted, and the inbox is small, so it is searched in memory.
     *
     * @param text a whole address, or a part of an address or subject
     * @param page a search can return up to twice its limit
     */
    public Page<CapturedEmail> search(String text, Page.Request page) {
        Optional<EmailAddress> address = EmailAddress.parse(text);
        String part = text.toLowerCase(Locale.ROOT);
        Predicate<CapturedEmail> matches = email -> address.isPresent()
                ? email.recipient().equals(address.get().value())
                : email.recipient().contains(part)
                        || requireNonNullElse(email.subject(), "")
                                .toLowerCase(Locale.ROOT)
                                .contains(part);
        List<CapturedEmail> found = new ArrayList<>();
        String cursor = page.after();
        do {
            Page<CapturedEmail> next = list(new Page.Request(cursor, page.limit()));
            next.items().stream().filter(matches).forEach(found::add);
            cursor = next.next();
        } while (cursor != null && found.size() < page.limit());
        return new Page<>(found, cursor);
    }

    private Page<CapturedEmail> list(Page.Request page) {
        return operations
                .transactions()
                .manage(repository -> preview.readerOf(repository.captures()).map(emails -> emails.list(page)))
                .orElseGet(() -> new Page<>(List.of(), null))
                .map(email -> operations.operator().mayReadContents()
                        ? email
                        : new CapturedEmail(email.id(), email.recipient(), null, email.capturedAt(), email.bytes()));
    }

    /** Returns the contents of one email. It throws {@link IllegalStateException} if they were encrypted with another key. */
    public Optional<CapturedMessage> read(UUID id) {
        if (!operations.operator().mayReadContents()) {
            throw new Operator.NotPermitted();
        }
        return operations
                .transactions()
                .manage(repository -> preview.readerOf(repository.captures()).flatMap(emails -> emails.read(id)));
    }

    /** Deletes all captured emails. Their history stays. */
    public void clear() {
        operations.operator().requireMayChange();
        operations.transactions().manage(repository -> {
            repository.captures().trim(0, 0);
            repository.log(operations.operator().name(), LoggedAction.CLEARED);
            return true;
        });
    }
}
