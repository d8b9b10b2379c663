package dev.bookpost.application.outbox.internal.resend;

import dev.bookpost.application.outbox.internal.operations.SubjectFilter;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.TrackedMail;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The operator's filter for Resend all.
 *
 * @param query its {@code upToSeq} is the newest email that the operator confirmed
 * @param subject what the kept subject must match, or null for any
 */
@NullMarked
public record ResendSelection(EmailQuery query, @Nullable SubjectFilter subject) {

    /** Returns those of the emails that match. */
    List<TrackedMail> matching(MailDesk desk, Collection<UUID> ids) {
        Collection<UUID> allowed = query.ids();
        List<TrackedMail> found = find(
                desk,
                query,
                allowed == null ? ids : ids.stream().filter(allowed::contains).toList());
        if (subject == null || found.isEmpty()) {
            return found;
        }
        Set<UUID> withSubject = subject.matching(desk, ids);
        return found.stream().filter(email -> withSubject.contains(email.id())).toList();
    }

    static List<TrackedMail> find(MailDesk desk, EmailQuery query, Collection<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : desk.search(query.among(ids), new Page.Request(null, ids.size()))
                        .items();
    }
}
