package dev.bookpost.application.outbox.runtime;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.domain.outbox.providers.Provider;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a host has chosen for the runtime to work with. The host also closes these, after the runtime.
 *
 * @param providers one entry for each role of this process; none if it only enqueues
 * @param metrics hears what the dispatchers do
 * @param traceIds gives the trace of the request that enqueued an email
 * @param appliesRetention false leaves retention to another process, whose period may differ
 */
@NullMarked
public record OutboxAdapters(
        Map<DispatcherRole, Providers> providers,
        DispatchObserver metrics,
        Function<Mail, Optional<String>> traceIds,
        @Nullable Mailbox mailbox,
        @Nullable AlertChannel alerts,
        boolean appliesRetention) {

    /** Whether this process sends emails and captures none. A publisher does not know what consumers do. */
    boolean sendsAll() {
        List<Providers.NamedGateway> senders = providers.entrySet().stream()
                .filter(role -> role.getKey() != DispatcherRole.PUBLISHER)
                .map(role -> role.getValue().primary())
                .toList();
        return !senders.isEmpty()
                && senders.stream()
                        .noneMatch(sender -> sender.name().equals(Provider.CAPTURE.id())
                                || sender.gateway() instanceof AllowListGateway);
    }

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
