package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.simplejavamail.api.email.Email;

/** An application that opens released tables with the library, and sends to a mock. */
@NullMarked
final class LibraryHost implements ReleasedHost {
    private final MockProvider provider = new MockProvider();
    private final List<String> alerts = new CopyOnWriteArrayList<>();
    private final HikariDataSource pool;
    private final JdbcMailOutbox outbox;
    private final ConsoleClient console;

    LibraryHost(String url, int format) throws IOException {
        JsonNode settings = ReleasedLibraryFixture.fixture("format-" + format + "-library");
        pool = Jdbc.pool(url, 4);
        outbox = MailOutbox.builder(pool)
                .smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                .from(settings.path("from").asText())
                .secretKey(settings.path("secretKey").asText())
                .retention(Duration.parse(settings.path("retention").asText()))
                .keepContents(Duration.parse(settings.path("keepContents").asText()))
                .alerts(alerts::add)
                .open();
        console = ReleasedLibraryFixture.showingContents(outbox);
    }

    @Override
    public String page(String path) {
        return console.page(path);
    }

    @Override
    public String post(String path, String form) {
        return ConsoleClient.textOf(console.post(path, form));
    }

    @Override
    public List<Email> sent() {
        return provider.accepted.stream().map(ReleasedLibraryFixture::parse).toList();
    }

    @Override
    public List<String> alerts() {
        return alerts;
    }

    @Override
    public void close() {
        try (provider;
                pool) {
            outbox.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
