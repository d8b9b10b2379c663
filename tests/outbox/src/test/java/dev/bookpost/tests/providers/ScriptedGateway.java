package dev.bookpost.tests.providers;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A provider without a network, which remembers its requests. */
final class ScriptedGateway implements MailGateway {
    static final SendOutcome ACCEPTED = new Delivered(new Reply(200, "OK"), false);
    static final SendOutcome REFUSED_CONNECTION = new Unreachable(new Reply(0, "Connection refused"));
    static final SendOutcome NO_REPLY = new Rejected(new Reply(0, "No reply"), null, false, true);
    static final SendOutcome DEFERRED =
            new Rejected(new Reply(451, "Try later"), null, true, false, RejectionCause.OTHER, true);

    final List<SendRequest> requests = new CopyOnWriteArrayList<>();
    final List<UUID> accepted = new CopyOnWriteArrayList<>();
    private volatile Function<SendRequest, SendReceipt> answer;

    ScriptedGateway() {
        answer(ACCEPTED);
    }

    void answer(SendOutcome outcome) {
        answerWith(request -> new SendReceipt(
                outcome, outcome instanceof Delivered ? "id-" + request.mail().id() : null, Duration.ZERO));
    }

    void answerWith(Function<SendRequest, SendReceipt> script) {
        answer = script;
    }

    List<String> keys() {
        return requests.stream().map(SendRequest::idempotencyKey).toList();
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        SendReceipt receipt = answer.apply(request);
        requests.add(request);
        if (receipt.outcome() instanceof Delivered) {
            accepted.add(request.mail().id());
        }
        return receipt;
    }

    @Override
    public SendOutcome send(Mail mail) {
        return submit(new SendRequest(mail, () -> false)).outcome();
    }
}
