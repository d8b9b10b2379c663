package dev.bookpost.tests.spring.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.spring.job.RollbackCase;
import dev.bookpost.tests.spring.job.Rollbacks;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each {@link RollbackCase} with the packaged starter, in an application that Spring Boot has configured. */
class PackagedRollbacksTest extends PackagedJobFixture {

    static Stream<Arguments> setups() {
        return Stream.of(OLDEST, NEWEST)
                .flatMap(boot -> Stream.of("Jdbc", "Jpa").map(manager -> Arguments.of(boot, manager)));
    }

    @ParameterizedTest
    @MethodSource("setups")
    @Tag("full")
    @Tag("spring")
    void with_jdbc_and_jpa_on_every_database(String boot, String manager) throws IOException, InterruptedException {
        resolve(boot, manager.equals("Jpa") ? "jdbc mysql jpa" : "jdbc mysql");

        for (String url : List.of(
                h2(),
                Sql.emptyDatabase().url(),
                MysqlServer.shared(MysqlServer.Product.MARIADB).createDatabase(),
                MysqlServer.shared(MysqlServer.Product.MYSQL).createDatabase())) {
            assertEveryCasePasses(
                    manager,
                    "spring.datasource.url=" + url,
                    "spring.datasource.hikari.maximum-pool-size=" + Rollbacks.POOL_SIZE);
        }
    }

    @Test
    @Tag("full")
    @Tag("setups")
    void with_atomikos() throws IOException, InterruptedException {
        resolve(OLDEST, "jdbc jta");

        for (String url : List.of(h2(), Sql.emptyDatabase().url())) {
            assertEveryCasePasses(
                    "Jta",
                    "spring.datasource.url=" + url,
                    "atomikos.properties.transaction-manager-unique-name=job",
                    "spring.jta.atomikos.properties.transaction-manager-unique-name=job",
                    "spring.jta.atomikos.datasource.max-pool-size=" + (Rollbacks.POOL_SIZE + 2));
        }
    }

    private String h2() {
        return "jdbc:h2:" + folder.resolve("rollbacks") + ";DB_CLOSE_ON_EXIT=FALSE";
    }

    private void assertEveryCasePasses(String manager, String... properties) throws IOException, InterruptedException {
        List<String> setup = List.of(
                QUEUE,
                "bookpost.outbox.poll-interval=1h",
                "spring.mail.host=127.0.0.1",
                "spring.mail.port=" + server.port(),
                "spring.jpa.hibernate.ddl-auto=none",
                "spring.main.sources=" + Rollbacks.class.getName(),
                "job.rollbacks=true");

        assertThat(run(true, setup, properties))
                .contains(RollbackCase.values().length + " cases passed with " + manager);
    }
}
