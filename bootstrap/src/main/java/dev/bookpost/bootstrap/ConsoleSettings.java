package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.alerts.AlertChannelCheck;
import dev.bookpost.application.outbox.console.OwnProcess;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import dev.bookpost.http.outbox.console.standalone.PasswordGate;
import dev.bookpost.http.outbox.console.standalone.StandaloneConsole;
import dev.bookpost.http.outbox.console.standalone.StandaloneTexts;
import dev.bookpost.http.server.ConsoleRoutes;
import dev.bookpost.http.server.HttpExtension;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The console of another application's outbox, when it has a password instead of the service's accounts. */
@NullMarked
final class ConsoleSettings {

    @Option(
            names = "--console-password",
            description = "With an outbox schema: serve the console with this password instead of accounts."
                    + " At least 16 characters.")
    @Nullable
    String password;

    @Option(names = "--console-user", description = "User name for the console's password.")
    String user = "operator";

    @Option(names = "--console-read-only", description = "With a console password: refuse every change.")
    boolean readOnly;

    @Option(
            names = "--console-show-contents",
            description =
                    "With a console password: show email bodies and the inbox's subjects, and allow copies to other addresses.")
    boolean showContents;

    @Option(
            names = "--console-time-zone",
            description = "With a console password: the zone of its times. Defaults to the system's.")
    @Nullable
    ZoneId timeZone;

    boolean hasPassword() {
        return password != null;
    }

    /** Returns a message if a value is invalid, or would have no effect. */
    List<String> errors(Settings settings) {
        if (password == null) {
            return readOnly || showContents || timeZone != null
                    ? List.of("The BOOKPOST_CONSOLE_* settings need BOOKPOST_CONSOLE_PASSWORD.")
                    : List.of();
        }
        if (settings.outboxSchema == null) {
            return List.of(
                    "BOOKPOST_CONSOLE_PASSWORD needs BOOKPOST_OUTBOX_SCHEMA. The booking service uses accounts.");
        }
        if (settings.adminEmail != null) {
            return List.of("Set either BOOKPOST_CONSOLE_PASSWORD or BOOKPOST_ADMIN_EMAIL, not both.");
        }
        try {
            gate();
            return List.of();
        } catch (IllegalArgumentException e) {
            return List.of("BOOKPOST_CONSOLE_USER or BOOKPOST_CONSOLE_PASSWORD: " + e.getMessage() + ".");
        }
    }

    private PasswordGate gate() {
        return new PasswordGate(user, requireNonNull(password));
    }

    HttpExtension routes(
            OperatorTransactions desk,
            MailPreview previews,
            RelayCheck testEmails,
            Runnable afterChange,
            Optional<AlertChannelCheck> alerts,
            OwnProcess process,
            CaptureMode captureMode) {
        StandaloneConsole.Options options = new StandaloneConsole.Options(
                ConsoleRoutes.PATH,
                gate(),
                captureMode,
                readOnly,
                showContents,
                requireNonNullElse(timeZone, ZoneId.systemDefault()),
                new StandaloneTexts(StandaloneTexts.Settings.SERVICE));
        StandaloneConsole.Backend backend = new StandaloneConsole.Backend(
                operator -> new Operations(desk, operator),
                previews,
                List.of("to"),
                (addresses, language) -> testEmails.runAll(requireNonNull(addresses.get("to")), language),
                afterChange,
                alerts,
                process);
        return new ConsoleRoutes(new StandaloneConsole(options, backend, InstantSource.system()));
    }
}
