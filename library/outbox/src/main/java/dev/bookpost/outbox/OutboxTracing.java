package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.contents.AddedEmail;
import dev.bookpost.domain.outbox.providers.ForwardingGateway;
import dev.bookpost.smtp.outbox.payload.StoredTraces;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reports each enqueue and each send to Micrometer Observation, as {@code bookpost.email.enqueue} and
 * {@code bookpost.email.send}. With a tracer, the send continues the trace of the request that enqueued the email, even
 * in another process. The tags are the email's kind and id, and the outcome of a send. A send that fails is
 * marked as an error, and has the code of the server's reply.
 *
 * <p>Give it to {@link MailOutboxBuilder#tracing}; the Spring Boot starter does that itself.
 */
@NullMarked
public final class OutboxTracing {

    /** Of all headers together. Longer ones, which can only be baggage, are left out. */
    private static final int MAX_TRACE_LENGTH = 2_000;

    private final ObservationRegistry registry;

    /** Creates tracing that reports to the handlers of this registry. */
    public OutboxTracing(ObservationRegistry registry) {
        this.registry = registry;
    }

    /** Stores emails, given the headers that continue the trace, and returns the id of the first. */
    interface Enqueue {
        AddedEmail run(Map<String, String> trace) throws SQLException;
    }

    AddedEmail enqueue(String kind, Enqueue enqueue) throws SQLException {
        Map<String, String> trace = new LinkedHashMap<>();
        SenderContext<Map<String, String>> context =
                new SenderContext<>((carrier, key, value) -> add(trace, key, value), Kind.PRODUCER);
        context.setCarrier(trace);
        Observation observation = observation("enqueue", context, kind);
        return observation.observeChecked(() -> {
            AddedEmail added = enqueue.run(trace);
            observation.highCardinalityKeyValue("email.id", added.id().toString());
            return added;
        });
    }

    private static void add(Map<String, String> trace, String key, String value) {
        if (trace.toString().length() + key.length() + value.length() <= MAX_TRACE_LENGTH
                && (key + value).chars().allMatch(character -> character >= ' ' && character <= '~')) {
            trace.put(key, value);
        }
    }

    private Observation observation(String step, Observation.Context context, String kind) {
        return Observation.createNotStarted("bookpost.email." + step, () -> context, registry)
                .contextualName("email " + step)
                .lowCardinalityKeyValue("kind", kind);
    }

    MailGateway traced(MailGateway gateway) {
        return new TracedGateway(gateway, this);
    }

    /** Siblings that are sent together are one observation, that of the first. */
    private List<SendReceipt> send(Mail mail, Supplier<List<SendReceipt>> send) {
        ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get, Kind.CONSUMER);
        context.setCarrier(StoredTraces.headersOf(mail));
        Observation observation = observation("send", context, mail.kind())
                .lowCardinalityKeyValue("outcome", "error")
                .highCardinalityKeyValue("email.id", mail.id().toString());
        // A failing handler must not lose the result of a send, or the email would be sent again.
        AtomicReference<@Nullable List<SendReceipt>> result = new AtomicReference<>();
        AtomicBoolean started = new AtomicBoolean();
        try {
            observation.observe(() -> {
                started.set(true);
                List<SendReceipt> receipts = send.get();
                result.set(receipts);
                describe(observation, receipts);
            });
        } catch (RuntimeException e) {
            if (started.get() && result.get() == null) {
                throw e;
            }
            LoggerFactory.getLogger(OutboxTracing.class).warn("Could not trace email {}", mail.id(), e);
        }
        List<SendReceipt> receipts = result.get();
        return receipts == null ? send.get() : receipts;
    }

    /** If one sibling has failed, so has the observation. */
    private static void describe(Observation observation, List<SendReceipt> receipts) {
        Optional<SendOutcome> failure = receipts.stream()
                .map(SendReceipt::outcome)
                .filter(outcome -> !(outcome instanceof SendOutcome.Delivered) && outcome.reply() != null)
                .findFirst();
        SendOutcome outcome = failure.orElse(receipts.getFirst().outcome());
        observation.lowCardinalityKeyValue(
                "outcome", outcome.getClass().getSimpleName().toLowerCase(Locale.ROOT));
        failure.map(SendOutcome::reply).ifPresent(reply -> {
            if (reply.code() > 0) {
                observation.highCardinalityKeyValue("reply.code", String.valueOf(reply.code()));
            }
            observation.error(new SendFailure(reply));
        });
    }

    /** Micrometer marks an observation as failed only with an exception. This one is never thrown, and has no stack trace. */
    private static final class SendFailure extends Exception {
        private static final long serialVersionUID = 1;

        SendFailure(Reply reply) {
            super(reply.redacted(), null, false, false);
        }
    }

    private static final class TracedGateway extends ForwardingGateway {

        private final OutboxTracing tracing;

        TracedGateway(MailGateway next, OutboxTracing tracing) {
            super(next);
            this.tracing = tracing;
        }

        @Override
        public SendReceipt submit(SendRequest request) {
            return tracing.send(request.mail(), () -> List.of(super.submit(request)))
                    .getFirst();
        }

        @Override
        public List<SendReceipt> submitTogether(List<SendRequest> siblings) {
            return tracing.send(siblings.getFirst().mail(), () -> super.submitTogether(siblings));
        }
    }
}
