package dev.bookpost.bootstrap;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.smtp.outbox.client.SmtpRelayCheck;
import dev.bookpost.wiring.outbox.ProviderChoice;
import dev.bookpost.wiring.outbox.TestEmails;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Tests the service's providers, and says so if it has only its test inbox. */
@NullMarked
final class ProviderChecks {

    private ProviderChecks() {}

    static RelayCheck of(Settings settings) {
        ProviderChoice choice = settings.providers.choice(settings, null);
        return new TestEmails(
                choice,
                settings.mailFrom,
                settings.outboxSendDeadline,
                (recipient, language) -> checkMailServer(settings, choice, recipient, language));
    }

    private static RelayCheck.Result checkMailServer(
            Settings settings, ProviderChoice choice, EmailAddress recipient, Locale language) {
        SmtpRelayCheck check =
                new SmtpRelayCheck(settings.relay(), settings.mailFrom, settings.outboxSendDeadline, choice.options());
        if (!settings.lacksMailServer) {
            return check.run(recipient, language);
        }
        if (settings.embedded) {
            // The test inbox accepts the email, but the operator must not think that sending works.
            check.run(recipient, language);
        }
        String problem = settings.embedded ? Settings.NO_MAIL_SERVER : "BOOKPOST_SMTP_HOST is not set.";
        return new RelayCheck.Result(RelayCheck.Finding.NOT_CONFIGURED, new Reply(0, problem));
    }
}
