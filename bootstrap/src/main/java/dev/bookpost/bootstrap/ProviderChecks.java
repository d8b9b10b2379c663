package dev.bookpost.bootstrap;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.ProviderCheck;
import dev.bookpost.domain.outbox.RelayCheck;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.internal.Provider;
import dev.bookpost.domain.outbox.internal.ProviderUrl;
import dev.bookpost.providers.outbox.internal.ApiProviders;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.SmtpOptions;
import dev.bookpost.smtp.outbox.SmtpRelayCheck;
import dev.bookpost.smtp.outbox.provider.internal.SmtpProviders;
import dev.bookpost.wiring.outbox.internal.ProviderChoice;
import java.time.Duration;
import java.util.List;
import org.jooq.Result;
import org.jspecify.annotations.NullMarked;

/** Sends a test email through the primary provider and the fallback, unless emails to its recipient are captured. */
@NullMarked
final class ProviderChecks implements RelayCheck {

    private static final Result CAPTURED = new Result(Finding.CAPTURED, new Reply(0, "No provider was contacted."));

    private final Settings settings;
    private final ProviderChoice choice;

    ProviderChecks(Settings settings) {
        this.settings = settings;
        choice = settings.providers.choice(settings, null);
    }

    @Override
    public Result run(EmailAddress recipient) {
        return checkPrimary(recipient).result();
    }

    @Override
    public List<ProviderCheck> runAll(EmailAddress recipient) {
        ProviderCheck primary = checkPrimary(recipient);
        ProviderUrl fallback = choice.fallbackUrl();
        return fallback == null || !choice.allows(recipient.value())
                ? List.of(primary)
                : List.of(primary, check(fallback, choice.fallbackOptions(), ProviderSettings.FALLBACK, recipient));
    }

    private ProviderCheck checkPrimary(EmailAddress recipient) {
        if (!choice.allows(recipient.value())) {
            return new ProviderCheck(CAPTURED, Provider.CAPTURE.id(), null);
        }
        return choice.url() == null
                ? new ProviderCheck(checkMailServer(recipient), null, null)
                : check(choice.url(), choice.options(), ProviderSettings.PRIMARY, recipient);
    }

    private Result checkMailServer(EmailAddress recipient) {
        RelayCheck check =
                new SmtpRelayCheck(settings.relay(), settings.mailFrom, settings.outboxSendDeadline, choice.options());
        if (!settings.lacksMailServer) {
            return check.run(recipient);
        }
        if (settings.embedded) {
            // The test inbox accepts the email, but the operator must not think that sending works.
            check.run(recipient);
        }
        String problem = settings.embedded ? Settings.NO_MAIL_SERVER : "BOOKPOST_SMTP_HOST is not set.";
        return new Result(Finding.NOT_CONFIGURED, new Reply(0, problem));
    }

    private ProviderCheck check(ProviderUrl url, SmtpOptions smtp, String setting, EmailAddress recipient) {
        Duration deadline = settings.outboxSendDeadline;
        EmailAddress sender = settings.mailFrom;
        RelayCheck check = url.isSmtp()
                ? SmtpProviders.check(url, sender, deadline, smtp)
                : ApiProviders.check(
                        url, SmtpProviders.emails(new MessageComposer(sender, null), sender, smtp), deadline);
        return new ProviderCheck(
                check.run(recipient),
                url.isSmtp() ? url.toString() : url.provider().title(),
                setting);
    }
}
