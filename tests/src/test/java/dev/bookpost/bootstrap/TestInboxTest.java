package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.RelayCheck;
import org.junit.jupiter.api.Test;

class TestInboxTest {

    @Test
    void the_test_email_fails_until_a_mail_server_is_configured() {
        Settings settings = new Settings();
        settings.lacksMailServer = true;

        RelayCheck.Result result = settings.relayCheck().run(new EmailAddress("ann@mail.example"));

        assertThat(result.finding()).isNotEqualTo(RelayCheck.Finding.WORKS);
        assertThat(result.reply().text()).contains("BOOKPOST_SMTP_HOST");
    }
}
