package dev.bookpost.tests.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.bookpost.tests.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DelaysTest {

    private static final List<String> STEPS =
            IntStream.range(0, 600).mapToObj(number -> "step " + number).toList();

    private static Map<String, Duration> delays(long seed, List<String> steps) {
        DelayPlan plan = new DelayPlan(seed, "a test");
        return steps.stream().collect(Collectors.toMap(step -> step, plan::next));
    }

    @Test
    void a_seed_delays_the_same_steps_in_any_order() {
        assertThat(delays(7, STEPS).values()).anyMatch(Duration::isPositive);
        assertThat(delays(7, STEPS)).isEqualTo(delays(7, STEPS.reversed())).isNotEqualTo(delays(8, STEPS));
    }

    @Test
    void the_delays_of_a_test_are_limited() {
        DelayPlan plan = new DelayPlan(7, "a test");

        Duration total = IntStream.range(0, 20_000)
                .mapToObj(number -> plan.next("step " + number))
                .reduce(Duration.ZERO, Duration::plus);

        assertThat(total).isBetween(DelayPlan.MOST_IN_ALL, DelayPlan.MOST_IN_ALL.plus(DelayPlan.LONGEST));
    }

    @Test
    void statements_and_commits_are_steps_whose_names_have_no_values() throws SQLException {
        List<String> steps = new ArrayList<>();
        try (Connection connection =
                new DelayingDriver(new org.h2.Driver(), steps::add).connect("jdbc:h2:mem:", new Properties())) {
            Jdbc.query(connection, "create table note (text varchar)");
            Jdbc.query(connection, "insert into note select 'random'");
            try (PreparedStatement delete = connection.prepareStatement("delete from note")) {
                assertThat(delete.executeUpdate()).isOne();
            }
            connection.commit();
        }

        assertThat(steps)
                .containsExactly(
                        "before insert into note select",
                        "after insert into note select",
                        "before delete from note",
                        "after delete from note",
                        "before commit",
                        "after commit");
    }

    @Test
    void a_mistyped_seed_is_not_taken_for_no_delays() {
        assertThat(Delays.parseSeed("7")).isEqualTo(7);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Delays.parseSeed("true"))
                .withMessageContaining("-Dtest.delays must be a seed");
    }
}
