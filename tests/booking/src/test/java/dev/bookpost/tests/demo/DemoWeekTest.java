package dev.bookpost.tests.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.DemoWeek;
import dev.bookpost.tests.jdbc.Sql;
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
        assertThat(
                        database.count(
                                "resource where first_day = last_day and extract(isodow from last_day) = 6 and last_day > current_date"))
                .isOne();
        assertThat(database.count("member where (locale = 'ko') <> (name ~ '^[가-힣]+$')"))
                .isZero();
        assertThat(database.count("booking where pass_id is not null")).isPositive();
        assertThat(database.count(
                        "booking join resource r on r.id = resource_id where requires_pass <> (pass_id is not null)"))
                .isZero();
        assertThat(database.count("member_pass p where visits < (select count(*) from booking where pass_id = p.id)"))
                .isZero();
    }
}
