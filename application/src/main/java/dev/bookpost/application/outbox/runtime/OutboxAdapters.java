package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a host has chosen for the runtime to work with. The host also closes these, after the runtime.
 *
 * @param providers one entry for each role of this process; none if it only enqueues
 * @param setup gives this process's origin, if it has a role. It may ask the database
 * @param metrics hears what the dispatchers do
 * @param traceIds gives the trace of the request that enqueued an email
 * @param appliesRetention false leaves retention to another process, whose period may differ
 */
@NullMarked
public record OutboxAdapters(
        Map<DispatcherRole, Providers> providers,
        Supplier<SenderSetup> setup,
        DispatchObserver metrics,
        Function<Mail, Optional<String>> traceIds,
        @Nullable Mailbox mailbox,
        @Nullable AlertChannel alerts,
        boolean appliesRetention) {

    /** What a dispatcher does with the emails that it claims. */
    public enum DispatcherRole {
        /** Sends due emails. */
        DISPATCHER,
        /** Writes a Kafka record for each due email. */
        PUBLISHER,
        /** Sends the emails whose Kafka records it reads. */
        CONSUMER
    }

    /** Where bounces arrive, and what records them. */
    public record Mailbox(BounceSource source, RecordBounceUseCase recordBounce) {}
}
