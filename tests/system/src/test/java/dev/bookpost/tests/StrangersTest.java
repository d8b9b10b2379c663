package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.studio.BookpostComposer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

/** Many mails that no relay takes, beside those of everybody else. Usually 40; more by {@code -Dstrangers=1000}. */
@Tag("slow")
@Tag("load")
class StrangersTest {

    private static final int STRANGERS = Integer.getInteger("strangers", 40);
    private static final List<RejectException> REFUSALS = List.of(
            new RejectException(450, "4.1.2 Domain not found"), new RejectException(450, "4.2.0 later"),
            new RejectException(451, "Try again later"), new RejectException(554, "5.7.1 Relay access denied"));
    private static final EmailAddress STUDIO = new EmailAddress("studio@hangang.example");
    private static final DispatcherSettings SETTINGS = DispatcherSettings.DEFAULT;

    private final HikariDataSource pool = TestDatabase.pool(TestDatabase.createOutbox("strangers" + System.nanoTime()));
    private final DSLContext db = DSL.using(pool, SQLDialect.POSTGRES);
    /** Throws what the relay answers to a recipient. */
    private volatile Function<String, RejectException> answer = recipient -> null;
    private final SMTPServer relay = SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .messageHandlerFactory(context -> new Handler())
            .build();
    private SmtpMailGateway gateway;
    private Dispatcher dispatcher;

    private final class Handler implements MessageHandler {

        @Override
        public void from(String sender) {}

        @Override
        public void recipient(String recipient) throws RejectException {
            RejectException refusal = answer.apply(recipient);
            if (refusal != null) {
                throw refusal;
            }
        }

        @Override
        public String data(InputStream mail) throws IOException {
            mail.readAllBytes();
            return null;
        }

        @Override
        public void done() {}
    }

    private void start(DispatchObserver observer) {
        relay.start();
        Relay address = new Relay("localhost", relay.getPortAllocated(), Security.NONE, null, null);
        gateway = new SmtpMailGateway(
                address, STUDIO, new BookpostComposer(STUDIO, STUDIO.domain(), "https://hangang.example", () -> null, null), SETTINGS.sendDeadline(),
                SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO), SmtpProvider.of(address));
        MailRules rules = new MailRules(Duration.ofMinutes(1), 3, Duration.ofSeconds(1));
        dispatcher = TestDispatch.dispatcher(
                new JooqOutboxStore(pool, null), gateway, rules, SETTINGS, observer);
        dispatcher.start();
    }

    @AfterEach
    void stop() {
        dispatcher.close();
        gateway.close();
        relay.stop();
        pool.close();
    }

    @Test
    void dead_addresses_of_strangers_hold_nobody_else_and_end_by_their_attempts() {
        answer = recipient -> recipient.startsWith("stranger")
                ? REFUSALS.get(Math.floorMod(recipient.hashCode(), REFUSALS.size()))
                : null;
        signUp("stranger", STRANGERS);
        GuestWaits waits = new GuestWaits();
        start(waits);

        Eventually.repeat(Duration.ofMinutes(3).plusSeconds(STRANGERS / 2), () -> {
            signUp("guest" + UUID.randomUUID(), 1).forEach(waits::afterEnqueue);
            return count("email_outbox where not dead and recipient like 'stranger%'") == 0;
        });
        Eventually.until(() -> count("email_outbox where not dead") == 0);

        // One pass, and another if a slow send put the guest back. OnePartySimulationTest checks the delay in seconds.
        assertThat(waits.strangersAhead()).isNotEmpty().allMatch(ahead -> ahead <= 2 * STRANGERS);
        assertThat(count("email where recipient like 'guest%' and (state <> 'SENT' or log -> 1 is not null)"))
                .as("guests' emails that were held, retried or not sent")
                .isZero();
        assertThat(count("email_outbox where reason in ('ATTEMPTS', 'REFUSED')")).isEqualTo(STRANGERS);
    }

    @Test
    void a_relay_that_refuses_everybody_kills_a_handful_and_the_rest_leaves_when_it_is_mended() {
        answer = recipient -> REFUSALS.getLast();
        signUp("guest", STRANGERS);
        start(new DispatchObserver() {});
        Eventually.until(() -> count("email_outbox where log <> '[]'") == STRANGERS);

        answer = recipient -> null;
        Eventually.within(Duration.ofMinutes(1), () -> count("email_outbox where not dead") == 0);
        assertThat(count("email_outbox")).isLessThanOrEqualTo(REJECTIONS_THAT_COUNT);
    }

    /** Four before the fifth shows that the relay is at fault, and those that other threads had in hand. */
    private static final int REJECTIONS_THAT_COUNT = 4 + SETTINGS.senders();

    private List<String> signUp(String name, int people) {
        return db.fetch("""
                insert into email_outbox (kind, version, reference, recipient, locale, payload)
                select 'member-welcome', 1, gen_random_uuid(), ? || i || '@domain' || i % 300 || '.example', 'en',
                    '{"studio": {"name": "Hangang", "address": "", "phone": "", "footer": "",
                                 "colour": {"code": "#0d5c75"}},
                      "text": "member-welcome", "words": {"subject": "Welcome", "first": "Is it you?", "second": ""},
                      "page": "/confirm", "token": "secret"}'
                from generate_series(1, ?) i returning recipient""", name, people).getValues(0, String.class);
    }

    private int count(String mails) {
        return db.fetchOne("select count(*) from " + mails).get(0, int.class);
    }
}
