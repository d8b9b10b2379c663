package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.Page;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import java.util.List;
import org.jooq.exception.DataException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataErrorsTest {

    private static final Client OPERATOR = Program.staff(Program.newEmail(), "OPERATOR");

    @Test
    void a_data_error_that_no_request_can_cause_keeps_its_cause() {
        Page.Request negativeLimit = new Page.Request(null, -5);

        assertThatThrownBy(() -> new Database(TestDatabase.shared(), null)
                        .transactions(() -> {})
                        .call(tx -> tx.emails().suppressions().list(negativeLimit)))
                .isInstanceOf(DataException.class)
                .hasMessageContaining("must not be negative");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+999999-01-01T00:00:00Z", "-999999-01-01T00:00:00Z", "-9999-01-01T00:00:00Z"})
    void a_time_that_the_database_cannot_hold_is_refused(String time) {
        Client.Answer answer = OPERATOR.post("/api/outbox/requeue", "{'dryRun': true, 'deadBefore': '" + time + "'}");

        assertThat(answer.problem()).isEqualTo("invalid-request");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0000-01-01", "9999-12-31"})
    void the_first_and_last_dates_are_no_internal_error(String day) {
        String time = day + "T00:00:00Z";
        String resource =
                OPERATOR.get("/api/resources").json().at("/items/0/id").asText();
        for (String path : List.of(
                "/api/outbox?since=" + time,
                "/api/bookings?from=" + time + "&to=2000-01-01T00:00:00Z",
                "/api/resources/" + resource + "/slots?from=" + day)) {
            assertThat(OPERATOR.get(path).status()).as(path).isIn(200, 400);
        }
    }
}
