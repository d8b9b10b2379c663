package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.Migrations;
import org.junit.jupiter.api.Test;

class MigrationsTest {

    @Test
    void processes_can_start_together_on_an_empty_database() throws InterruptedException {
        for (int database = 0; database < 2; database++) {
            try (HikariDataSource pool = TestDatabase.pool(TestDatabase.createEmpty("together" + database))) {
                assertThat(Eventually.atOnce(5, process -> {
                    Migrations.migrate(pool);
                    return process;
                })).hasSize(5);
            }
        }
    }
}
