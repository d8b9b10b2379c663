package dev.bookpost.http.api;

import dev.bookpost.application.outbox.internal.operations.Operations;
import dev.bookpost.application.outbox.internal.operations.StaleCountException;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.References;
import dev.bookpost.domain.text.Typed;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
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
        new Faults()
                .unless(
                        all
                                || Stream.of(kind, recipient, reference, since, before)
                                        .anyMatch(Objects::nonNull),
                        "all",
                        "fault.missing")
                .unless(dryRun || upTo != null, "upTo", "fault.missing")
                .unless(dryRun || matched != null, "matched", "fault.missing")
                .refuse();
        // Times are parsed here because Jackson would read an empty one as none, which would widen the filter.
        MailDesk.Filter filter = new MailDesk.Filter(
                kind,
                Request.parse(
                        "recipient",
                        recipient,
                        text -> List.of(
                                EmailAddress.parseAnyHost(text).orElseThrow().value())),
                Request.parse("reference", reference, References::toId),
                Request.parse("since", since, Typed::instant));
        EmailQuery query = EmailQuery.of(filter).enqueuedBefore(Request.parse("before", before, Typed::instant));
        EmailQuery counted = upTo == null ? operations.upToNow(query) : query.between(0, upTo);
        try {
            BulkResult result = dryRun
                    ? operations.discardQueued(counted, true)
                    : operations.discardConfirmed(counted, Objects.requireNonNull(matched));
            return new Answer(result.matched(), dryRun ? 0 : result.done(), counted.upToSeq());
        } catch (StaleCountException e) {
            throw Refusal.because(Refusal.Code.WRONG_STATE, "check.discard.stale");
        }
    }
}
