package dev.bookpost.providers.outbox.api;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.ComposedEmails.UnsendableException;
import dev.bookpost.domain.outbox.providers.LoginGate;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Sends emails through a provider's HTTP API. */
@NullMarked
public final class ApiGateway implements MailGateway, AutoCloseable {

    private final ProviderUrl url;
    private final ProviderApi api;
    private final HttpTransport transport;

    /** Counts the sends in flight, and the gateway itself until it is closed. */
    private final AtomicInteger users = new AtomicInteger(1);

    private final AtomicBoolean closed = new AtomicBoolean();

    /** Only the answer to a whole request shows that the key works, so the wait is short. */
    private final LoginGate logins = new LoginGate(Duration.ofSeconds(2));

    public ApiGateway(ProviderUrl url, ProviderApi api, HttpTransport transport) {
        this.url = url;
        this.api = api;
        this.transport = transport;
    }

    @Override
    public SendOutcome send(Mail mail) {
        return submit(new SendRequest(mail, () -> false)).outcome();
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        if (closed.get() || users.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            return new SendReceipt(new SendOutcome.NotStarted());
        }
        try {
            return logins.pass(onLogin -> {
                SendReceipt receipt = attempt(request);
                if (receipt.outcome() instanceof SendOutcome.Delivered
                        || receipt.outcome() instanceof SendOutcome.Rejected) {
                    onLogin.run();
                }
                return receipt;
            });
        } finally {
            release();
        }
    }

    private SendReceipt attempt(SendRequest request) {
        HttpExchange exchange = transport.begin(request.mayKeepWaiting());
        try {
            return api.send(request, exchange);
        } catch (UnsendableException e) {
            return new SendReceipt(new SendOutcome.Unsendable(new Reply(0, String.valueOf(e.getMessage()))));
        } catch (IOException e) {
            return new SendReceipt(withoutReply(exchange, url.withoutSecrets(String.valueOf(e.getMessage()))));
        }
    }

    @Override
    public boolean recognisesRepeats() {
        return url.provider() == Provider.RESEND;
    }

    private SendOutcome withoutReply(HttpExchange exchange, String why) {
        String provider = url.provider().title();
        if (exchange.mayHaveArrived()) {
            return ReplyTable.uncertain(new Reply(0, "No reply from " + provider + ": " + why));
        }
        return new SendOutcome.Unreachable(new Reply(0, "Cannot connect to " + provider + ": " + why));
    }

    private void release() {
        if (users.decrementAndGet() == 0) {
            transport.close();
            api.close();
        }
    }

    /** Emails in flight still end, with a reply or at their deadline. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            release();
        }
    }
}
