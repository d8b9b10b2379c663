package dev.bookpost.bootstrap;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.RelayCheck.Finding;
import dev.bookpost.domain.outbox.RelayCheck.Result;
import dev.bookpost.domain.text.Texts;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "relay", description = "Check the mail server settings.")
final class RelayCommands {

    @Command(description = "Send a test email. If that fails, name the setting to change.")
    int test(@Parameters(paramLabel = "ADDRESS") EmailAddress recipient, @Mixin Settings settings) {
        if (settings.smtpHost == null || settings.mailFrom == null) {
            System.err.println("bookpost: Set BOOKPOST_SMTP_HOST and BOOKPOST_MAIL_FROM first.");
            return ExitCode.USAGE;
        }
        List<String> errors = settings.delivery.errors(settings);
        if (!errors.isEmpty()) {
            errors.forEach(error -> System.err.println("bookpost: " + error));
            return ExitCode.USAGE;
        }
        Result result = settings.relayCheck().run(recipient);
        System.out.println(new Texts(Locale.ENGLISH).get("relay." + result.finding(), settings.relay()));
        System.out.println("Details: " + result.reply().text());
        return result.finding() == Finding.WORKS ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
