package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.tests.smtp.MockProvider;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** The server behind a gateway of {@link GatewayContract}. */
abstract class ContractServer {

    private final List<AutoCloseable> gateways = new ArrayList<>();

    MailGateway gateway(Composer composer, Duration deadline) {
        MailGateway gateway = open(composer, deadline);
        gateways.add((AutoCloseable) gateway);
        return gateway;
    }

    void close() throws Exception {
        release();
        for (AutoCloseable gateway : gateways) {
            gateway.close();
        }
        stop();
    }

    abstract MailGateway open(Composer composer, Duration deadline);

    abstract List<String> recipients();

    abstract int requestCount();

    abstract String lastRequest();

    abstract Arrived arrived() throws MessagingException, IOException;

    abstract void refuse(RejectionCause cause);

    abstract void loseReplies();

    abstract void holdReplies();

    abstract void release();

    abstract void stop() throws IOException;

    static final class Api extends ContractServer {
        private final StandIn standIn;

        Api(StandIn standIn) {
            this.standIn = standIn;
        }

        @Override
        MailGateway open(Composer composer, Duration deadline) {
            ComposedEmails emails = SmtpProviders.emails(composer, Emails.SENDER, SmtpOptions.DEFAULT);
            return ApiProviders.gateway(
                    ProviderUrl.parse(standIn.url()), emails, deadline, SmtpOptions.DEFAULT.finalReplyTimeout());
        }

        @Override
        List<String> recipients() {
            return standIn.accepted().stream().map(StandIn.Email::recipient).toList();
        }

        @Override
        int requestCount() {
            return standIn.requests().size();
        }

        @Override
        String lastRequest() {
            return new String(standIn.requests().getLast().body(), UTF_8);
        }

        @Override
        Arrived arrived() throws MessagingException, IOException {
            return Arrived.of(standIn.name(), standIn.requests().getLast().json());
        }

        @Override
        void refuse(RejectionCause cause) {
            standIn.always(
                    switch (cause) {
                        case RATE_LIMIT -> standIn.rateLimited();
                        case QUOTA -> standIn.quotaExceeded();
                        case SENDER -> standIn.unverifiedSender();
                        default -> standIn.badKey();
                    });
        }

        @Override
        void loseReplies() {
            standIn.always(StandIn.Behaviour.LOSE_REPLY);
        }

        @Override
        void holdReplies() {
            standIn.always(StandIn.Behaviour.HOLD_REPLY);
        }

        @Override
        void release() {
            standIn.release();
        }

        @Override
        void stop() {
            standIn.stop();
        }
    }

    static class Smtp extends ContractServer {
        final MockProvider server = new MockProvider();
        private final CountDownLatch released = new CountDownLatch(1);
        final AtomicInteger unanswered = new AtomicInteger();
        final boolean pipelines;

        Smtp(boolean pipelines) {
            this.pipelines = pipelines;
        }

        @Override
        MailGateway open(Composer composer, Duration deadline) {
            ProviderUrl url = ProviderUrl.parse("smtp://resend:key@" + server.address() + "?security=none");
            return SmtpProviders.gateway(
                    url,
                    Emails.SENDER,
                    composer,
                    deadline,
                    SmtpOptions.DEFAULT.withPipelining(pipelines),
                    UnaryOperator.identity());
        }

        @Override
        List<String> recipients() {
            return server.recipients();
        }

        @Override
        int requestCount() {
            return server.accepted.size() + unanswered.get();
        }

        @Override
        String lastRequest() {
            return server.accepted.getLast().source();
        }

        @Override
        Arrived arrived() throws MessagingException, IOException {
            return Arrived.ofMime(lastRequest().getBytes(UTF_8));
        }

        @Override
        void refuse(RejectionCause cause) {
            switch (cause) {
                case RATE_LIMIT -> server.answer("DOT", "454 Throttling failure: Maximum sending rate exceeded.");
                case QUOTA -> server.answer("DOT", "454 Throttling failure: Daily message quota exceeded.");
                case SENDER -> server.answer("DOT", "554 Message rejected: Email address is not verified.");
                default -> server.answer("AUTH", "535 Authentication Credentials Invalid");
            }
        }

        @Override
        void loseReplies() {
            server.script = (stage, argument) -> {
                if (stage.equals("DOT")) {
                    unanswered.incrementAndGet();
                    throw new InterruptedException("closes the connection");
                }
                return null;
            };
        }

        @Override
        void holdReplies() {
            server.script = (stage, argument) -> {
                if (stage.equals("DOT")) {
                    released.await();
                }
                return null;
            };
        }

        @Override
        void release() {
            released.countDown();
        }

        @Override
        void stop() throws IOException {
            server.close();
        }
    }
}
