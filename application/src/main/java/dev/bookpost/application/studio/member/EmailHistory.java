package dev.bookpost.application.studio.member;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.store.Portions;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.refusal.Faults;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads a page of the emails about a member and their bookings, without holding the rest in memory. */
@NullMarked
final class EmailHistory {

    private static final int REFERENCES_AT_ONCE = 500;

    private EmailHistory() {}

    /** Returns the latest emails, oldest first. The next page has the ones before them. */
    static Page<TrackedMail> read(Transaction tx, List<UUID> references, Page.Request request) {
        long before = Faults.readOne("cursor", request.after(), Long.MAX_VALUE, "fault.cursor", Long::valueOf);
        List<TrackedMail> latest = List.of();
        for (List<UUID> batch : Portions.ofSize(references, REFERENCES_AT_ONCE)) {
            latest = Stream.concat(latest.stream(), tx.outbox().about(batch).stream())
                    .filter(email -> email.seq() < before && !BookingMails.isForStaff(email.kind()))
                    .sorted(Comparator.comparingLong(TrackedMail::seq).reversed())
                    .limit(request.limit() + 1L)
                    .toList();
        }
        Page<TrackedMail> page = Page.of(latest, request, email -> Long.toString(email.seq()));
        return new Page<>(page.items().reversed(), page.next());
    }
}
