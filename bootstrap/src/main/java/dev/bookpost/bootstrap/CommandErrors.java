package dev.bookpost.bootstrap;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.bootstrap.settings.Secrets;
import dev.bookpost.domain.outbox.runtime.Causes;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Texts;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Turns failures into messages on standard error, without stack traces or secrets. */
@NullMarked
final class CommandErrors {

    private CommandErrors() {}

    static void print(List<String> messages) {
        messages.forEach(message -> System.err.println("bookpost: " + message));
    }

    /** Reports every invalid setting at once, although the parser stops at the first. */
    static int usage(ParameterException first, SettingsSource source, String... arguments) {
        ParameterException error = first;
        while (error.getArgSpec() instanceof OptionSpec option
                && source.defaultValue(option) != null
                && !isGiven(option, arguments)) {
            print(List.of(source.locate(SettingsSource.nameOf(option)) + ": "
                    + describe(error).replaceFirst("^Invalid value for option .*?: ", "")));
            source.discard(option);
            try {
                Main.commandLine(source).parseArgs(arguments);
                return ExitCode.USAGE;
            } catch (ParameterException next) {
                error = next;
            }
        }
        print(List.of(describe(error)));
        System.err.println("See " + error.getCommandLine().getCommandSpec().qualifiedName() + " --help");
        return ExitCode.USAGE;
    }

    private static boolean isGiven(OptionSpec option, String... arguments) {
        return Stream.of(arguments).anyMatch(argument -> (argument + "=").startsWith(option.longestName() + "="));
    }

    private static String describe(ParameterException error) {
        if (error instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            // What follows a misspelled option may be a password.
            String first = Secrets.maskUrls(unmatched.getUnmatched().getFirst()).replaceFirst("(?s)=.*", "");
            return (unmatched.isUnknownOption() ? "Unknown option: '" : "Unknown command or argument: '") + first + "'";
        }
        if (error.getArgSpec() instanceof OptionSpec option && Secrets.isSecret(SettingsSource.nameOf(option))) {
            return "The value of " + option.longestName() + " is missing or invalid.";
        }
        return Secrets.maskUrls(String.valueOf(error.getMessage()))
                .replaceAll("(?s)(but found '--[\\w-]+)=.*", "$1'")
                .replace("is not an int", "is not a whole number")
                .replace("is not a boolean", "is not true or false");
    }

    static int failure(Exception error, CommandLine command) {
        print(explain(error));
        if (command.getCommandSpec().findOption("--verbose").<Boolean>getValue()) {
            error.printStackTrace(System.err);
        }
        return ExitCode.SOFTWARE;
    }

    private static List<String> explain(Exception error) {
        if (error instanceof Refusal refusal) {
            return explainRefusal(refusal);
        }
        for (Throwable cause : Causes.of(error)) {
            if (cause instanceof SQLException sql && isQueryOnOldSchema(error, sql)) {
                return List.of(
                        "The database schema is missing or out of date. Check BOOKPOST_DB_URL.",
                        "For an outbox in another application's database, also set BOOKPOST_OUTBOX_SCHEMA (usually to bookpost).",
                        "If the settings are correct, run: bookpost migrate");
            }
        }
        return List.of(
                switch (error) {
                    case AccessDeniedException denied -> "Permission denied: " + denied.getFile();
                    case NoSuchFileException missing -> "No such file or directory: " + missing.getFile();
                    default ->
                        requireNonNullElse(error.getMessage(), error + ". Run with --verbose for details.")
                                .replace("Failed to initialize pool: ", "");
                });
    }

    private static boolean isQueryOnOldSchema(Exception error, SQLException cause) {
        boolean unknownTableOrColumn = "42P01".equals(cause.getSQLState()) || "42703".equals(cause.getSQLState());
        return unknownTableOrColumn && error instanceof DataAccessException;
    }

    private static List<String> explainRefusal(Refusal refusal) {
        if (refusal.code() == Refusal.Code.NOT_FOUND) {
            return List.of("Not found. Check the ID or address.");
        }
        Texts texts = new Texts(Locale.ENGLISH);
        return refusal.faults().isEmpty()
                ? List.of(texts.fault(refusal.detail()))
                : refusal.faults().values().stream().map(texts::get).toList();
    }
}
