package dev.bookpost.tests.jdbc;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Program;
import java.util.List;
import java.util.function.Consumer;

/** The whole service on a given database, with a signed-in operator. */
public final class TestService implements AutoCloseable {

    private final Inbox inbox = new Inbox();
    private final Bookpost bookpost;
    private final Client operator;

    public TestService(String url, int poolSize) {
        this(url, poolSize, settings -> {});
    }

    public TestService(String url, int poolSize, Consumer<Settings> change) {
        bookpost = Program.start(url, inbox, settings -> {
            settings.dbPoolSize = poolSize;
            settings.throttleFactor = 1_000;
            settings.requireConfirmedEmail = false;
            settings.adminEmail = new EmailAddress("op@example.test");
            settings.adminPassword = "operator-Passw0rd!";
            change.accept(settings);
        });
        operator = signIn("op@example.test", "operator-Passw0rd!");
    }

    public Client anonymous() {
        return new Client("http://127.0.0.1:" + bookpost.httpPort(), null);
    }

    public Client signIn(String email, String password) {
        String credentials = "{'email': '%s', 'password': '%s'}".formatted(email, password);
        return new Client(
                anonymous().url(),
                anonymous().post("/api/sessions", credentials).expect(201).text("token"));
    }

    public Client operator() {
        return operator;
    }

    /** Creates a member and an email in one transaction, and returns the HTTP status. */
    public int invite(String email) {
        return operator.post("/api/members", "{'email': '%s', 'name': 'Guest'}".formatted(email))
                .status();
    }

    public List<Inbox.CaughtMail> emails() {
        return inbox.mails();
    }

    public List<String> recipients() {
        return emails().stream().map(Inbox.CaughtMail::recipient).toList();
    }

    @Override
    public void close() {
        Client.closeIdleConnections();
        bookpost.close();
        inbox.close();
    }
}
