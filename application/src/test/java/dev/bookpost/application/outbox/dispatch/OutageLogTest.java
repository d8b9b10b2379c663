package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutageLogTest {

    private final List<String> logged = new ArrayList<>();
    private long now;
    private final OutageLog log = new OutageLog(failure -> logged.add(failure.getMessage()), () -> now);

    @Test
    void a_cause_is_logged_once_whatever_numbers_its_message_has() {
        failWith("connection 7 closed", "no table", "connection 81 closed", "no table");
        now += Duration.ofHours(1).toNanos();
        failWith("no table");

        assertThat(logged).containsExactly("connection 7 closed", "no table");
    }

    @Test
    void the_next_outage_is_logged_again() {
        failWith("a", "b", "c", "d", "e");
        log.onSuccess();
        failWith("e");

        assertThat(logged).containsExactly("a", "b", "c", "d", "e", "e");
    }

    @Test
    void after_five_causes_one_new_cause_is_logged_per_minute() {
        failWith("a", "b", "c", "d", "e");
        for (String cause : List.of("no table", "no grant")) {
            now += Duration.ofSeconds(59).toNanos();
            failWith("too early");
            now += Duration.ofSeconds(1).toNanos();
            failWith(cause, "too early");
        }
        now += Duration.ofHours(1).toNanos();
        failWith("no grant");

        assertThat(logged).containsExactly("a", "b", "c", "d", "e", "no table", "no grant");
    }

    @Test
    void failures_are_compared_by_their_root_cause() {
        log.onFailure(new RuntimeException("claim", new Exception("refused")));
        log.onFailure(new RuntimeException("settle", new Exception("refused")));
        log.onFailure(new RuntimeException("claim", new Exception("no table")));

        assertThat(logged).containsExactly("claim", "claim");
    }

    @Test
    void causes_may_form_a_cycle() {
        Exception first = new Exception("first");
        first.initCause(new Exception("second", first));

        log.onFailure(first);

        assertThat(logged).containsExactly("first");
    }

    private void failWith(String... messages) {
        for (String message : messages) {
            log.onFailure(new IllegalStateException(message));
        }
    }
}
