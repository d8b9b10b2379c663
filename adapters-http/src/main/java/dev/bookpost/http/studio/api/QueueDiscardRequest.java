package dev.bookpost.http.studio.api;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.OperatorFilter;
import dev.bookpost.application.outbox.operations.QueuedEmails;
import dev.bookpost.application.outbox.operations.StaleCountException;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Typed;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /api/outbox/discard-queued}. An unknown field is refused when it is read. */
@NullMarked
record QueueDiscardRequest(
        boolean all,
        @Nullable String kind,
        @Nullable String recipient,
        @Nullable String reference,
        @Nullable String since,
        @Nullable String before,
        boolean dryRun,
        @Nullable Long upTo,
        @Nullable Integer matched) {

    record Answer(int matched, int discarded, long upTo) {}

    Answer run(Operations operations) {
        operations.operator().requireMayChange();
        OperatorFilter filter = new OperatorFilter(recipient, reference, kind, since, before);
        new Faults()
                .unless(all || !filter.isEmpty(), "all", "fault.missing")
                .unless(dryRun || upTo != null, "upTo", "fault.missing")
                .unless(dryRun || matched != null, "matched", "fault.missing")
                .refuse();
        // Times are parsed here because Jackson would read an empty one as none, which would widen the filter.
        QueuedEmails queued = operations.queued(filter.query(Request::parse, Typed::instant), null);
        if (dryRun) {
            QueuedEmails.Count count = upTo == null ? queued.count() : queued.countUpTo(upTo);
            return new Answer(count.emails(), 0, count.upTo());
        }
        try {
            BulkResult result = queued.discard(new QueuedEmails.Count(requireNonNull(matched), requireNonNull(upTo)));
            return new Answer(result.matched(), result.done(), upTo);
        } catch (StaleCountException e) {
            throw Refusal.because(Refusal.Code.WRONG_STATE, "check.discard.stale");
        }
    }
}
