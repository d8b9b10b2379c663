package dev.bookpost.persistence.outbox.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.persistence.jdbc.Json;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredJsonTest {
    @Test
    void a_log_is_written_as_by_the_mapper_of_earlier_releases() {
        List<Attempt> log = List.of(
                new Attempt(Instant.parse("2027-03-14T02:30:00Z"), 450, "\"나중에\" \\"),
                new Attempt(Instant.parse("2027-03-14T02:31:00.120300Z"), 250, "OK"),
                new Attempt(null, 0, null));

        assertThat(StoredJson.writeLog(log)).isEqualTo(Json.write(log).data());
        assertThat(StoredJson.readLog(StoredJson.writeLog(log))).isEqualTo(log);
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "[null]", "{}", "[1]"})
    void a_damaged_log_is_empty(String json) {
        assertThat(StoredJson.readLog(json)).isEmpty();
    }
}
