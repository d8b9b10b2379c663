package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Selects emails for {@link JdbcMailOutbox#search} and the bulk actions, as in
 * {@code EmailFilter.all().kind("invoice")}. An email must meet every condition.
 *
 * <p>A filter is immutable. Each method returns a new one, replaces an earlier call of the same method, and throws
 * {@link IllegalArgumentException} for invalid input.
 */
@NullMarked
public final class EmailFilter {

    private final EmailQuery query;

    private EmailFilter(EmailQuery query) {
        this.query = query;
    }

    /** Returns the filter that matches every email. */
    public static EmailFilter all() {
        return new EmailFilter(EmailQuery.ANY);
    }

    /** Matches emails to this whole address, in any case. */
    public EmailFilter recipient(String address) {
        List<String> recipients =
                List.of(EmailLimits.address("recipient", address).value());
        return new EmailFilter(query.to(recipients));
    }

    /** Matches emails with exactly this {@link OutgoingEmail#reference}. */
    public EmailFilter reference(String reference) {
        UUID id = References.toId(EmailLimits.line("reference", reference, EmailLimits.MAX_KEY));
        return new EmailFilter(query.withReference(id));
    }

    /** Matches emails with exactly this {@link OutgoingEmail#kind}. */
    public EmailFilter kind(String kind) {
        String checked = EmailLimits.line("kind", kind, EmailLimits.MAX_KEY);
        return new EmailFilter(query.ofKind(checked));
    }

    /** Matches emails that were enqueued at this time or later. */
    public EmailFilter since(Instant time) {
        Instant checked = EmailLimits.time("since", time);
        return new EmailFilter(query.enqueuedSince(checked));
    }

    /** Matches emails that were enqueued before this time. */
    public EmailFilter before(Instant time) {
        return new EmailFilter(query.enqueuedBefore(EmailLimits.time("before", time)));
    }

    EmailQuery query() {
        return query;
    }
}
