package dev.bookpost.bootstrap;

import java.io.Console;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** Asks before a command changes many emails. */
@NullMarked
final class Confirmation {
    @Option(names = "--dry-run", description = "Count the emails without changing them.")
    boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation. Required in scripts.")
    boolean yes;

    @SuppressWarnings("SystemConsoleNull") // The launcher selects the console that is null without a terminal.
    boolean isGiven(String action, int count) {
        if (dryRun || yes) {
            return !dryRun;
        }
        Console console = System.console();
        if (console == null) {
            System.err.println("bookpost: Nothing was changed. Add --yes to confirm.");
            return false;
        }
        return String.valueOf(console.readLine("%s %,d emails? [y/N] ", action, count))
                .matches("\\s*[yY].*");
    }
}
