package dev.bookpost.tests.studio;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.DemoWeek;
import dev.bookpost.tests.database.Sql;
import org.junit.jupiter.api.Test;

class DemoWeekTest {
    @Test
    void the_demo_has_full_classes_with_waitlists_and_is_filled_only_once() {
        Sql database = Sql.sampleDatabase();
        try (HikariDataSource pool = Cli.pool(database.url(), 2)) {
            DemoWeek.addTo(pool);
            DemoWeek.addTo(pool);
        }
        assertThat(database.count("member")).isEqualTo(60);
        assertThat(
                        database.column(
                                "select count(*) from waitlist_entry w join booking using (resource_id, starts_at) group by w.id"))
                .isNotEmpty()
                .containsOnly("12");
        assertThat(database.count("email")).isZero();
    }
}
