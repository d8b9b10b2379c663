package dev.bookpost.bootstrap.legacy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Unmatched;

/** Tells users of {@code templates check} and {@code templates export} what replaced them. */
@Command(name = "templates", hidden = true, description = TemplatesCommand.ADVICE)
@NullMarked
public final class TemplatesCommand implements Callable<Integer> {

    static final String ADVICE = "Template files are no longer supported. Edit the logo, colour and email texts"
            + " in the studio settings instead. See docs/upgrading.md.";

    @Unmatched
    List<String> ignored = new ArrayList<>();

    @Override
    public Integer call() {
        System.err.println("bookpost: " + ADVICE);
        return ExitCode.USAGE;
    }
}
