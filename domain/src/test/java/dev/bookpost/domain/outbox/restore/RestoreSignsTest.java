package dev.bookpost.domain.outbox.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.restore.RestoreSigns.StoredHeartbeat;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreSignsTest {

    private static final Instant NOW = Instant.parse("2027-03-01T11:00:00Z");

    /** Takes the seconds since it was written, how many it lasts, and any of the words "dumped" and "stopped". */
    private static StoredHeartbeat heartbeat(String description) {
        String[] words = description.strip().split(" ");
        Instant writtenAt = NOW.minusSeconds(Long.parseLong(words[0]));
        return new StoredHeartbeat(
                UUID.randomUUID(),
                writtenAt,
                writtenAt.plusSeconds(Long.parseLong(words[1])),
                description.contains("dumped"),
                description.contains("stopped"));
    }

    private static RestoreSigns signs(StoredHeartbeat... heartbeats) {
        return new RestoreSigns(false, null, NOW, List.of(heartbeats));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a dump of a running process             | 331 30 dumped                          | true
            the same, just five minutes ago         | 330 30 dumped                          | false
            a resting process that has not run out  | 900 3600 dumped                        | false
            a crash                                 | 900 30                                 | false
            a move after a clean stop               | 900 30 dumped stopped                  | false
            a job that stopped beside a running one | 900 30 dumped stopped; 910 30 dumped   | true
            a job that stopped beside a resting one | 900 30 dumped stopped; 999 300 dumped  | true
            a crash long before a clean stop        | 900 30 dumped stopped; 999 30 dumped   | false
            a process of 0.10 beside a clean stop   | 900 30 dumped stopped; 910 30          | false
            a crash since an unnoticed restore      | 900 30; 910 30 dumped                  | false
            """)
    void only_a_dump_of_a_running_outbox_is_a_restore(String situation, String heartbeats, boolean isRestore) {
        RestoreSigns signs = signs(Stream.of(heartbeats.split(";"))
                .map(RestoreSignsTest::heartbeat)
                .toArray(StoredHeartbeat[]::new));

        assertThat(signs.findRestore(Map.of()).isPresent()).as(situation).isEqualTo(isRestore);
    }

    @Test
    void a_dump_has_only_the_emails_from_before_its_last_heartbeat_ran_out() {
        assertThat(signs(heartbeat("900 30 dumped"), heartbeat("999 300 dumped"))
                        .findRestore(Map.of()))
                .contains(new DetectedRestore(NOW.minusSeconds(699)));
    }

    @Test
    void nothing_was_lost_if_a_process_finds_the_heartbeat_that_it_wrote_last() {
        StoredHeartbeat own = heartbeat("900 30 dumped");

        assertThat(signs(own).findRestore(Map.of(own.dispatcher(), own.writtenAt())))
                .isEmpty();
        assertThat(signs(own)
                        .findRestore(Map.of(own.dispatcher(), own.writtenAt().plusSeconds(10))))
                .isPresent();
    }

    @Test
    void the_statement_needs_no_heartbeat() {
        assertThat(signs().findRestore(Map.of())).isEmpty();
        assertThat(new RestoreSigns(true, null, NOW, List.of()).findRestore(Map.of()))
                .contains(DetectedRestore.MARKED);
    }
}
