package dev.bookpost.wiring.outbox;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.outbox.replies.NoServer;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.smtp.outbox.client.SmtpRelayCheck;
import dev.bookpost.smtp.outbox.mime.ApplicationComposer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Sends a test email through the primary provider and the fallback, unless emails to its recipient are captured.
 *
 * @param checkServer tests the primary if it has no URL
 */
@NullMarked
public record TestEmails(
        ProviderChoice choice,
        EmailAddress sender,
        Duration deadline,
        BiFunction<EmailAddress, Locale, Result> checkServer)
        implements RelayCheck {

    private static final Result CAPTURED = new Result(Finding.CAPTURED, new Reply(0, "No provider was contacted."));

    /** Tests the chosen mail server as it is. */
    public TestEmails(ProviderChoice choice, EmailAddress sender, Duration deadline) {
        this(
                choice,
                sender,
                deadline,
                (recipient, language) -> checkChosenServer(choice, sender, deadline, recipient, language));
    }

    private static Result checkChosenServer(
            ProviderChoice choice, EmailAddress sender, Duration deadline, EmailAddress recipient, Locale language) {
        if (choice.source() != null) {
            return switch (new ServerLookup(choice.source()).get()) {
                case ServerSource.Server answer ->
                    checkChosenServer(choice.with(answer), sender, deadline, recipient, language);
                case ServerSource.Unavailable(Reply reply) ->
                    new Result(reply.equals(NoServer.REPLY) ? Finding.NOT_CONFIGURED : Finding.OTHER, reply);
            };
        }
        return choice.server() == null || choice.gateway() != null
                ? new Result(Finding.NOT_CONFIGURED, CAPTURED.reply())
                : new SmtpRelayCheck(choice.server(), sender, deadline, choice.options())
                        .run(recipient, choice.configure(SmtpProvider.of(choice.server())), language);
    }

    @Override
    public List<ProviderCheck> runAll(EmailAddress recipient, Locale language) {
        ProviderCheck primary = checkPrimary(recipient, language);
        ProviderUrl fallback = choice.fallbackUrl();
        return fallback == null || !choice.allows(recipient.value())
                ? List.of(primary)
                : List.of(
                        primary,
                        check(fallback, choice.fallbackOptions(), "BOOKPOST_MAIL_FALLBACK_URL", recipient, language));
    }

    private ProviderCheck checkPrimary(EmailAddress recipient, Locale language) {
        if (!choice.allows(recipient.value())) {
            return new ProviderCheck(CAPTURED, Provider.CAPTURE.id(), null);
        }
        return choice.url() == null || choice.gateway() != null
                ? new ProviderCheck(checkServer.apply(recipient, language), null, null)
                : check(choice.url(), choice.options(), "BOOKPOST_MAIL_URL", recipient, language);
    }

    private ProviderCheck check(
            ProviderUrl url, SmtpOptions smtp, String setting, EmailAddress recipient, Locale language) {
        Result result = url.isSmtp()
                ? SmtpProviders.check(url, sender, deadline, smtp, choice::configure, recipient, language)
                : ApiProviders.check(
                        url,
                        SmtpProviders.emails(new ApplicationComposer(sender, null), sender, smtp),
                        deadline,
                        recipient,
                        language);
        return new ProviderCheck(
                result, url.isSmtp() ? url.toString() : url.provider().title(), setting);
    }
}
