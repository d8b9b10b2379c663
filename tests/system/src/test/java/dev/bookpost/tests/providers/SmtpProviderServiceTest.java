package dev.bookpost.tests.providers;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Jdbc;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The service with each of the providers that are reached only over SMTP, seen from outside. */
@Tag("slow")
class SmtpProviderServiceTest {

    private static final String DATABASE = TestDatabase.create("smtp_provider_service");

    @ParameterizedTest
    @MethodSource(EventSource.OVER_SMTP)
    void a_bounce_is_recorded_once_it_is_proven_and_can_be_stored(String name) {
        try (EventSource provider = EventSource.of(name);
                Bookpost service = start(provider.url());
                HikariDataSource database = TestDatabase.pool(DATABASE)) {
            Client visitor = new Client("http://127.0.0.1:" + service.httpPort(), null);
            String address = name + "@mail.example";
            String suppressed = "select recipient from email_suppression where recipient = '" + address + "'";
            visitor.post("/api/members", Program.signUpAs(address)).expect(201);
            Eventually.until(() ->
                    Jdbc.query(database, "select recipient from email_history").contains(address));
            Webhook bounce = provider.event(
                    StandIn.Event.HARD_BOUNCE, provider.accepted().getLast());

            assertThat(new Webhook(name, Map.of(), "{}").postTo(visitor.url())).isEqualTo(401);
            Jdbc.query(database, "alter table email_bounce add constraint broken check (false) not valid");
            assertThat(bounce.postTo(visitor.url())).isEqualTo(name.equals("brevo") ? 429 : 503);
            assertThat(Jdbc.query(database, suppressed)).isEmpty();
            Jdbc.query(database, "alter table email_bounce drop constraint broken");

            assertThat(bounce.postTo(visitor.url())).isEqualTo(200);
            assertThat(provider.sign("{\"event\": oops}", Instant.now()).postTo(visitor.url()))
                    .isEqualTo(400);
            assertThat(Jdbc.query(database, suppressed)).containsExactly(address);
        }
    }

    private static Bookpost start(String mailUrl) {
        Settings settings = new Settings();
        settings.httpPort = 0;
        settings.dbUrl = DATABASE;
        settings.publicUrl = "https://studio.example";
        settings.mailFrom = new EmailAddress("hello@studio.example");
        settings.providers.mailUrl = mailUrl;
        return new Bookpost(settings, null);
    }
}
