package dev.bookpost.bootstrap;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that copies a whole database to or from a backup file. */
@NullMarked
abstract class BackupFileCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "The backup file.")
    Path file = Path.of("");

    @Mixin
    DatabaseSettings settings = new DatabaseSettings();

    @Override
    public final Integer call() throws IOException, SQLException {
        settings.refuseEmbeddedOutbox();
        run();
        return ExitCode.OK;
    }

    abstract void run() throws IOException, SQLException;
}
