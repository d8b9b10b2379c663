package dev.bookpost.tests.providers;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.client.TrustedCertificates;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.tests.smtp.Postfix;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The gateway talks to a real Postfix over TLS, which passes each message to the mock server before it replies. */
@Tag("full")
@Tag("servers")
@ParameterizedClass
@ValueSource(booleans = {true, false})
class PostfixGatewayTest extends GatewayContract {

    PostfixGatewayTest(boolean pipelines, @TempDir Path folder) throws IOException {
        super(new BehindPostfix(pipelines, folder));
    }

    private static final class BehindPostfix extends ContractServer.Smtp {
        private final Postfix postfix;
        private final SmtpOptions options;
        private boolean logsIn;

        BehindPostfix(boolean pipelines, Path folder) throws IOException {
            super(pipelines);
            postfix = new Postfix(
                    folder,
                    "smtpd_proxy_filter = " + server.address(),
                    "smtpd_sasl_auth_enable = yes",
                    "smtpd_reject_unlisted_sender = no");
            options = SmtpOptions.DEFAULT.withTls(TrustedCertificates.read(folder.resolve("certificate.pem")));
        }

        @Override
        MailGateway open(Composer composer, Duration deadline) {
            Relay withLogin = new Relay("localhost", postfix.port, Relay.Security.STARTTLS, "resend", "key");
            return new SmtpMailGateway(
                    logsIn ? withLogin : new Relay("localhost", postfix.port, Relay.Security.STARTTLS, null, null),
                    Emails.SENDER,
                    composer,
                    deadline,
                    options.withPipelining(pipelines),
                    SmtpProvider.of(withLogin));
        }

        @Override
        String lastRequest() {
            return super.lastRequest().replaceFirst("^Received: .*\\R(\\t.*\\R)*", "");
        }

        /** Postfix knows no users, so it refuses any login. */
        @Override
        void refuse(RejectionCause cause) {
            logsIn = cause == RejectionCause.AUTHENTICATION;
            super.refuse(cause);
        }

        @Override
        void loseReplies() {
            server.script = (stage, argument) -> {
                if (stage.equals("DOT")) {
                    unanswered.incrementAndGet();
                    stopPostfix();
                    throw new InterruptedException("closes the connection");
                }
                return null;
            };
        }

        @Override
        void stop() throws IOException {
            stopPostfix();
            super.stop();
        }

        private void stopPostfix() {
            try {
                postfix.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
