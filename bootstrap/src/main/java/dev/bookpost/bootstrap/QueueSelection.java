package dev.bookpost.bootstrap;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.OperatorFilter;
import dev.bookpost.application.outbox.operations.QueuedEmails;
import dev.bookpost.bootstrap.settings.ReferenceConverter;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code outbox discard-queued}. */
@NullMarked
final class QueueSelection {
    @Option(names = "--all", description = "Select all queued emails, including scheduled ones.")
    boolean all;

    @Option(names = "--kind", description = "Kind of email, such as booking-confirmed.")
    @Nullable
    String kind;

    @Option(names = "--recipient", description = "Address of the recipient.")
    @Nullable
    EmailAddress recipient;

    @Option(
            names = "--reference",
            converter = ReferenceConverter.class,
            description = "ID of a booking or member, or your own reference.")
    @Nullable
    UUID reference;

    @Option(names = "--since", description = "Earliest enqueue time, such as 2027-03-14T02:30:00Z.")
    @Nullable
    Instant since;

    @Option(names = "--before", description = "Select emails that were enqueued before this time.")
    @Nullable
    Instant before;

    @Mixin
    Confirmation confirmation = new Confirmation();

    /** Picocli has already refused a value that it could not read, with its own message. */
    EmailQuery query(CommandLine command) {
        OperatorFilter filter = new OperatorFilter(
                recipient == null ? null : recipient.value(),
                Objects.toString(reference, null),
                kind,
                Objects.toString(since, null),
                Objects.toString(before, null));
        if (!all && filter.isEmpty()) {
            throw new ParameterException(command, "Give --all, --kind, --recipient, --reference, --since or --before.");
        }
        return filter.query();
    }

    /** Counts the emails, asks for confirmation, and returns what to print. */
    String discard(Operations operations, EmailQuery query) {
        QueuedEmails queued = operations.queued(query, null);
        QueuedEmails.Count found = queued.count();
        return confirmation.isGiven("Discard", found.emails())
                ? "%,d queued emails were discarded."
                        .formatted(queued.discard(found).done())
                : "%,d queued emails would be discarded.".formatted(found.emails());
    }
}
