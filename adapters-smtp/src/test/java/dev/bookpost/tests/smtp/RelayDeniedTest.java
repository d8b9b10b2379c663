package dev.bookpost.tests.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpRelayCheck;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayDeniedTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            RCPT | 554 5.7.1 <ann@mail.example>: Relay access denied                         | true
            RCPT | 454 4.7.1 <ann@mail.example>: Relay access denied                         | true
            RCPT | 554 5.7.1 <unknown[192.0.2.1]>: Client host rejected: Access denied       | true
            RCPT | 554 5.7.1 <ann@mail.example>: Recipient address rejected: Access denied   | true
            RCPT | 553 5.7.1 <studio@hangang.example>: Sender address rejected: not logged in | true
            RCPT | 550 relay not permitted                                                   | true
            RCPT | 550 5.7.1 Relaying is not allowed                                         | true
            RCPT | 550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain         | true
            RCPT | 553 sorry, that domain isn't in my list of allowed rcpthosts              | true
            RCPT | 550 SMTP AUTH is required for message submission on port 587              | true
            MAIL | 550 5.7.0 Mail relay denied [192.0.2.1]                                   | true
            DOT  | 554 We do not relay                                                       | true
            RCPT | 550 5.1.1 <ann@mail.example>: User unknown in relay recipient table       | false
            RCPT | 550 5.4.1 Recipient address rejected: Access denied                       | false
            RCPT | 550 5.1.1 host mx.example said: 554 5.7.1 Relay access denied             | false
            RCPT | 550 5.1.1 <rcpthosts@mail.example>: no such user                          | false
            DOT  | 550 5.4.5 Daily SMTP relay limit exceeded                                 | false
            """)
    void a_refusal_to_relay_names_the_login_settings(String stage, String reply, boolean isDenied) throws Exception {
        try (MockProvider provider = new MockProvider()) {
            provider.answer(stage, reply);
            SmtpRelayCheck check = new SmtpRelayCheck(
                    new Relay("127.0.0.1", provider.port(), Relay.Security.NONE, null, null),
                    new EmailAddress("studio@hangang.example"),
                    Duration.ofMinutes(1),
                    SmtpOptions.DEFAULT);
            RelayCheck.Result result = check.run(new EmailAddress("ann@mail.example"), Locale.ENGLISH);
            String advice = new Texts(Locale.ENGLISH).get("relay." + result.finding(), "the server");
            assertThat(advice.contains("BOOKPOST_SMTP_USER")).as(advice).isEqualTo(isDenied);
        }
    }
}
