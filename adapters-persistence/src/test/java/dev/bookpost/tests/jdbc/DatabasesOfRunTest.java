package dev.bookpost.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Between them, {@code test}, {@code verify --slow} and the part {@code mysql} run a class exactly once on each database. */
class DatabasesOfRunTest {

    @OnDatabases
    private abstract static class Usual {}

    @OnDatabases(slowOn = Dbms.H2)
    private abstract static class SlowOnH2 {}

    private static String chosen(Class<?> type, Set<String> tags, String groups, String excludedGroups) {
        return DatabasesOfRun.choose(type.getAnnotation(OnDatabases.class), tags, groups, excludedGroups)
                .map(Dbms::name)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                 | slow,full | POSTGRESQL H2         | POSTGRESQL            | ''
            slow,on-databases  | full      | MARIADB               | H2 MARIADB            | POSTGRESQL H2 MARIADB
            ''                 | full      | POSTGRESQL H2 MARIADB | POSTGRESQL H2 MARIADB | POSTGRESQL H2 MARIADB
            databases          | mysql     | POSTGRESQL H2 MARIADB | POSTGRESQL H2 MARIADB | POSTGRESQL H2 MARIADB
            mysql,on-databases | ''        | MYSQL                 | MYSQL                 | MYSQL
            """)
    void the_groups_of_a_build_choose_its_databases(
            String groups, String excluded, String usual, String slowOnH2, String slow) {
        Set<String> untagged = Set.of(DatabasesOfRun.TAG);

        assertThat(chosen(Usual.class, untagged, groups, excluded)).isEqualTo(usual);
        assertThat(chosen(SlowOnH2.class, untagged, groups, excluded)).isEqualTo(slowOnH2);
        assertThat(chosen(Usual.class, Set.of(DatabasesOfRun.TAG, "slow"), groups, excluded))
                .isEqualTo(slow);
    }
}
