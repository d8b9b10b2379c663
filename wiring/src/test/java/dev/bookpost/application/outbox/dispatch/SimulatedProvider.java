package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.smtp.outbox.client.ParsedReplies;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** A provider whose replies a function chooses. With keys, it delivers a repeated request only once in 24 hours. */
final class SimulatedProvider implements MailGateway {

    static final Response ACCEPT = new Response(new SendOutcome.Delivered(new Reply(250, "250 OK"), false), true, null);

    /**
     * @param isAccepted whether the provider took the email, whatever the outcome says
     * @param latency null for the usual one
     */
    record Response(SendOutcome outcome, boolean isAccepted, Duration latency) {

        static Response failure(SendOutcome outcome) {
            return new Response(outcome, false, null);
        }
    }

    final String name;
    boolean hasKeys;
    boolean combines;
    BiFunction<SimulatedEmail, Duration, Response> behaviour = (email, now) -> ACCEPT;

    private final Simulation simulation;
    private final Map<String, Duration> keyUsedAt = new HashMap<>();

    SimulatedProvider(String name, Simulation simulation) {
        this.name = name;
        this.simulation = simulation;
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        SimulatedEmail email = simulation.emails.get((int) request.mail().id().getLeastSignificantBits());
        Duration now = simulation.now();
        Response response = behaviour.apply(email, now);
        if (email.isToOwnDomain && response.equals(ACCEPT)) {
            response = new Response(ParsedReplies.of("DOT", "250 OK", email.from(), email.recipient()), true, null);
        }
        Duration usedAt = hasKeys ? keyUsedAt.get(request.idempotencyKey()) : null;
        boolean isDelivered =
                response.isAccepted() && (usedAt == null || now.minus(usedAt).toHours() >= 24);
        if (isDelivered) {
            keyUsedAt.put(request.idempotencyKey(), now);
        }
        email.tries.add(
                new SimulatedEmail.Try(now, name, response.outcome(), isDelivered, simulation.sendingDispatcher));
        simulation.onRequest(email, response);
        return new SendReceipt(response.outcome());
    }

    @Override
    public SendOutcome send(Mail mail) {
        return submit(new SendRequest(mail, () -> false)).outcome();
    }

    @Override
    public boolean recognisesRepeats() {
        return hasKeys;
    }

    @Override
    public boolean combines(Mail mail) {
        return combines;
    }

    @Override
    public List<SendReceipt> submitTogether(List<SendRequest> copies) {
        return copies.stream().map(this::submit).toList();
    }
}
