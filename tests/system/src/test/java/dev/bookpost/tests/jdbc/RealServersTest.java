package dev.bookpost.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.booking.RushRace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jooq.exception.DataAccessException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Tag("servers")
class RealServersTest {

    @TempDir
    Path directory;

    @Test
    void bookings_race_safely_through_pgbouncer() throws Exception {
        try (SystemServers servers = new SystemServers(directory)) {
            int postgres = servers.startPrimary();
            RushRace.run(SystemServers.url(servers.startPgBouncer(postgres)), SystemServers.url(postgres));
        }
    }

    @Test
    void everything_works_behind_pgbouncer_in_transaction_mode() throws Exception {
        try (SystemServers servers = new SystemServers(directory)) {
            int postgres = servers.startPrimary();
            String pooled = SystemServers.url(servers.startPgBouncer(postgres));
            Sql direct = new Sql(SystemServers.url(postgres));
            try (TestService service = new TestService(pooled, 10)) {
                List<List<Integer>> statuses = Eventually.atOnce(
                        4,
                        client -> IntStream.range(0, 50)
                                .mapToObj(i -> service.invite("guest" + client + "-" + i + "@mail.example"))
                                .toList());
                assertThat(statuses).allSatisfy(ofClient -> assertThat(ofClient).containsOnly(201));
                assertThat(direct.count("member where name = 'Guest'")).isEqualTo(200);
                Eventually.within(Duration.ofMinutes(2), () -> service.emails().size() >= 200);
                assertThat(service.recipients()).hasSize(200).doesNotHaveDuplicates();
            }
            String backup = directory.resolve("backup").toString();
            Cli.on(pooled, "backup", backup).succeeded();
            direct.execute("drop schema public cascade; create schema public");
            Cli.on(pooled, "restore", backup).succeeded();
            assertThat(direct.count("member where name = 'Guest'")).isEqualTo(200);
        }
    }

    @Test
    void on_a_pool_with_the_driver_defaults_every_acknowledged_write_is_still_stored() throws Exception {
        try (SystemServers servers = new SystemServers(directory)) {
            int postgres = servers.startPrimary();
            Sql direct = new Sql(SystemServers.url(postgres));
            direct.execute("create table note (id text)");
            try (HikariDataSource pool = TestDatabase.pool(SystemServers.url(servers.startPgBouncer(postgres)))) {
                List<List<String>> acknowledged = Eventually.atOnce(
                        4,
                        client -> IntStream.range(0, 100)
                                .mapToObj(i -> client + "-" + i)
                                .filter(id -> insert(pool, id))
                                .toList());
                assertThat(acknowledged.stream().flatMap(List::stream))
                        .isNotEmpty()
                        .isSubsetOf(direct.column("select id from note"));
            }
        }
    }

    private static boolean insert(DataSource pool, String id) {
        try {
            return new JdbcTransactions(pool, null).call(db -> db.execute("insert into note values (?)", id)) == 1;
        } catch (DataAccessException e) {
            return false;
        }
    }

    @Test
    void the_service_follows_the_primary_and_is_not_ready_without_one() throws Exception {
        try (SystemServers servers = new SystemServers(directory)) {
            int first = servers.startPrimary();
            int second = servers.startStandbyOf(first);
            try (TestService service = new TestService(SystemServers.url(first, second), 10)) {
                assertThat(service.invite("before@mail.example")).isEqualTo(201);
                servers.stop(first);
                servers.restartAsStandby(first, second);
                awaitReadiness(service, 503);
                assertThat(service.invite("during@mail.example")).isEqualTo(503);
                servers.promote(second);
                awaitReadiness(service, 200);
                assertThat(service.invite("after@mail.example")).isEqualTo(201);

                List<String> acknowledged = List.of("after@mail.example", "before@mail.example");
                assertThat(new Sql(SystemServers.url(second))
                                .column("select email from member where name = 'Guest' order by 1"))
                        .isEqualTo(acknowledged);
                Eventually.within(
                        Duration.ofMinutes(2), () -> service.recipients().containsAll(acknowledged));
            }
            try (HikariDataSource standby = Cli.pool(SystemServers.url(first), 1)) {
                assertThat(new Database(standby, null).isWritable()).isFalse();
            }
        }
    }

    private static void awaitReadiness(TestService service, int status) {
        Eventually.within(
                Duration.ofMinutes(1),
                () -> service.anonymous().get("/health/ready").status() == status);
    }
}
