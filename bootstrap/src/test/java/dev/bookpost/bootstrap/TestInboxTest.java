package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Mixin;

class TestInboxTest {

    @Test
    void the_test_email_fails_until_a_mail_server_is_configured() {
        Settings settings = new Settings();
        settings.lacksMailServer = true;

        RelayCheck.Result result = settings.relayCheck()
                .runAll(new EmailAddress("ann@mail.example"), Locale.ENGLISH)
                .getFirst()
                .result();

        assertThat(result.finding()).isEqualTo(RelayCheck.Finding.NOT_CONFIGURED);
        assertThat(result.reply().text()).contains("BOOKPOST_SMTP_HOST");
    }

    @Test
    void a_console_for_an_embedded_outbox_does_not_guess_a_mail_server() throws IOException {
        Serve command = new Serve();
        Main.parser(command, SettingsSource.read(Map.of()))
                .parseArgs("--db-url=postgres://localhost/shop", "--outbox-schema=bookpost", "--roles=http");

        assertThat(command.settings.check()).isTrue();
        assertThat(command.settings.lacksMailServer).isTrue();
    }

    static class Serve {
        @Mixin
        Settings settings = new Settings();
    }

    @Test
    void the_test_email_goes_to_the_built_in_inbox_but_does_not_pass() {
        try (Inbox inbox = new Inbox()) {
            Settings settings = new Settings();
            settings.lacksMailServer = true;
            settings.embedded = true;
            settings.smtpHost = "localhost";
            settings.smtpPort = inbox.port();
            settings.smtpSecurity = Security.NONE;
            settings.mailFrom = new EmailAddress("studio@mail.example");

            RelayCheck.Result result = settings.relayCheck()
                    .runAll(new EmailAddress("ann@mail.example"), Locale.ENGLISH)
                    .getFirst()
                    .result();

            assertThat(result.finding()).isEqualTo(RelayCheck.Finding.NOT_CONFIGURED);
            assertThat(inbox.mails()).map(mail -> mail.recipient()).containsExactly("ann@mail.example");
        }
    }
}
