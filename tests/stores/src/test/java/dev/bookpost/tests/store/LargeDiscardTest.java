package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The events of a large discard wait in the database, and not in the heap. */
@Tag("full")
@Tag("backlogs")
class LargeDiscardTest {

    private static final int EMAILS = 100_000;

    /** The part {@code backlogs} runs without MySQL. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void a_listener_hears_of_100_000_discards_in_256_megabytes(ApplicationProcess.Server server, @TempDir Path folder)
            throws IOException {
        try (StoreUnderTest database = server.createDatabase()) {
            database.addScheduled(EMAILS);
            try (ApplicationProcess shop = new ApplicationProcess(Shop.class, 256, database, folder.resolve("log"))) {
                Eventually.within(Duration.ofMinutes(20), () -> !shop.isAlive());

                assertThat(shop.log()).contains("Discarded %1$d, heard of %1$d in %1$d calls".formatted(EMAILS));
            }
            assertThat(database.events()).isZero();
        }
    }

    /** Its listener waits until the discard has ended, so that all the events pile up. */
    static final class Shop {

        private Shop() {}

        public static void main(String[] arguments) {
            CompletableFuture<BulkResult> discard = new CompletableFuture<>();
            Queue<UUID> heard = new ConcurrentLinkedQueue<>();
            try (HikariDataSource pool = Jdbc.pool(arguments[0], 4);
                    JdbcMailOutbox outbox = MailOutbox.builder(pool)
                            .skipMigrations()
                            .listener(event -> {
                                discard.join();
                                if (event.type() == OutboxEvent.Type.DISCARDED) {
                                    heard.add(event.id());
                                }
                            })
                            .build()) {
                discard.complete(outbox.discardQueued(EmailFilter.all(), false));
                outbox.drain(Duration.ofMinutes(15));
                System.out.printf(
                        Locale.ROOT,
                        "Discarded %d, heard of %d in %d calls%n",
                        discard.join().done(),
                        Set.copyOf(heard).size(),
                        heard.size());
            }
        }
    }
}
