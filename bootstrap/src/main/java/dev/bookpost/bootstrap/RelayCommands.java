package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.domain.studio.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "relay", description = "Check the settings of the mail server or provider.")
final class RelayCommands {

    @Command(description = "Send a test email through each provider. If that fails, name the setting to change.")
    int test(@Parameters(paramLabel = "ADDRESS") EmailAddress recipient, @Mixin Settings settings) {
        if (!settings.hasProvider() || settings.mailFrom == null) {
            System.err.println("bookpost: Set BOOKPOST_SMTP_HOST and BOOKPOST_MAIL_FROM first. For an API, set BOOKPOST_MAIL_URL instead of the host.");
            return ExitCode.USAGE;
        }
        List<String> errors = Stream.concat(settings.delivery.errors(settings).stream(), settings.providers.errors(settings).stream()).toList();
        if (!errors.isEmpty()) {
            errors.forEach(error -> System.err.println("bookpost: " + error));
            return ExitCode.USAGE;
        }
        List<ProviderCheck> checks = settings.relayCheck().runAll(recipient, Locale.ENGLISH);
        for (int i = 0; i < checks.size(); i++) {
            ProviderCheck check = checks.get(i);
            String advice = new Texts(Locale.ENGLISH)
.get(check.adviceKey(), requireNonNullElse(check.provider(), settings.relay()), check.urlSetting());
            System.out.println(i == 0 ? advice : "Fallback: " + advice);
            System.out.println("Details: " + check.result().reply().text());
        }
        return checks.stream().allMatch(ProviderCheck::works) ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
