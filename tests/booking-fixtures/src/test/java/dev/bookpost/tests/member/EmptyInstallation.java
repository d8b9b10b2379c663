package dev.bookpost.tests.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Clock;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The whole service on an empty database, with the setup link that it printed. */
public final class EmptyInstallation implements AutoCloseable {
    public final Inbox inbox = new Inbox();
    public final Client visitor;
    public final String setupLink;
    private final Bookpost service;

    public EmptyInstallation(String name) {
        this(name, Clock.systemUTC(), settings -> {});
    }

    public EmptyInstallation(String name, Clock clock, Consumer<Settings> change) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Objects.requireNonNull(Program.BOOKPOST); // the shared service prints a link of its own when it starts
        PrintStream console = System.out;
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            service = Program.start(TestDatabase.createEmpty(name), inbox, clock, change);
        } finally {
            System.setOut(console);
        }
        visitor = new Client("http://127.0.0.1:" + service.httpPort(), null);
        setupLink = Pattern.compile("/setup\\?token=\\S+")
                .matcher(printed.toString(UTF_8))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    @Override
    public void close() {
        Client.closeIdleConnections();
        service.close();
        inbox.close();
    }
}
