package dev.bookpost.tests.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.tests.jdbc.DatabaseServer.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseServerTest {
    @ParameterizedTest
    @CsvSource({
        "auto, true, TESTCONTAINERS",
        "auto, false, EMBEDDED",
        "testcontainers, false, TESTCONTAINERS",
        "embedded, true, EMBEDDED",
        "jdbc:postgresql://localhost/postgres?user=me, true, EXTERNAL"
    })
    void only_the_automatic_choice_depends_on_docker(String choice, boolean docker, Kind expected) {
        assertThat(DatabaseServer.choose(choice, () -> docker)).isEqualTo(expected);
    }

    @Test
    void a_misspelled_choice_is_an_error() {
        assertThatThrownBy(() -> DatabaseServer.choose("docker", () -> true))
                .hasMessageContaining("test.database must be");
    }
}
