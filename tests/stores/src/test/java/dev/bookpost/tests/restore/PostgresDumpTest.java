package dev.bookpost.tests.restore;

import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.SystemServers;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With pg_dump, pg_basebackup and a standby. Each test has its own server. */
@Tag("full")
@Tag("servers")
class PostgresDumpTest extends DumpContract {

    private SystemServers servers;
    private int primary;
    private int standby;

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        servers = new SystemServers(directory);
    }

    @AfterEach
    void stopServers() {
        servers.close();
    }

    @Override
    String createDatabase() throws IOException {
        primary = servers.startPrimary();
        standby = Ports.next();
        return SystemServers.url(primary, standby) + "&targetServerType=primary";
    }

    @Override
    String dumpAndLoad(String url) throws IOException {
        return servers.dumpAndLoad(primary, url);
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_PROCESS", "TWO_TOGETHER"})
    void a_base_backup_repeats_nothing_if_the_statement_is_run(Start start) throws Exception {
        restoreAndRepair(
                url -> {
                    int copy = servers.startStandbyOf(primary);
                    servers.promote(copy);
                    return SystemServers.url(copy);
                },
                start,
                true);
    }

    @Override
    Stream<Named<Event>> ownFalseAlarms() {
        return Stream.of(
                Named.of("VACUUM FULL", running(shop -> shop.tables.run("vacuum full"))),
                Named.of("a promoted replica", running(shop -> {
                    servers.startStandbyOf(primary, standby);
                    servers.stop(primary);
                    servers.promote(standby);
                })),
                Named.of("an outage of over five minutes", running(shop -> {
                    shop.tables.moveBack(shop.tables.heartbeats(), Duration.ofMinutes(6), "seen_at", "written_at");
                    try (LogRecorder log = new LogRecorder(Dispatcher.class.getName())) {
                        servers.stop(primary);
                        Eventually.until(() ->
                                log.messages().stream().anyMatch(line -> line.startsWith("Could not read or write")));
                    }
                    servers.start(primary);
                })));
    }

    @Override
    Stream<Named<Callable<String>>> olderFormats() {
        return Stream.of(ReleasedDatabase.values())
                .filter(format -> format.name().startsWith("LIBRARY"))
                .map(format -> Named.of(format.name(), () -> withoutEarlierRestore(format)));
    }

    private static String withoutEarlierRestore(ReleasedDatabase format) {
        Sql database = format.load();
        if (format == ReleasedDatabase.LIBRARY_11) { // It was restored once before it was dumped.
            database.execute("update bookpost.outbox_control set restored_at = null");
        }
        return database.url();
    }
}
