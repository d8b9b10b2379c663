package dev.bookpost.tests.outbox;

import static dev.bookpost.domain.outbox.store.ClaimLimits.Admission.LATER;
import static dev.bookpost.domain.outbox.store.ClaimLimits.Admission.LOAD;
import static dev.bookpost.domain.outbox.store.ClaimLimits.Admission.TOO_LARGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.application.outbox.dispatch.ClaimEmailsUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.ClaimSource;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A claim learns the sizes of emails before it loads them. */
class LargeEmailsTest extends OutboxFixture {

    private void enqueueWithText(int emails, String domain, String textInSql) {
        db.execute("""
                insert into email_outbox (kind, version, reference, recipient, locale, payload)
                select 'test', 1, gen_random_uuid(), i || '@%s', 'en', (select jsonb_build_object('text', %s))
                from generate_series(1, %d) i""".formatted(domain, textInSql, emails));
    }

    private ClaimEmailsUseCase claim() {
        return new ClaimEmailsUseCase(newStore(), ClaimSource.QUEUE, rules, new DispatchObserver() {});
    }

    @Test
    void large_emails_are_loaded_only_when_admitted_and_small_ones_overtake_them() {
        enqueueWithText(3, "large.example", "repeat('x', 40000)");
        enqueue(1, "small.example");

        assertThat(lock(20, 40_012, LOAD, LATER, TOO_LARGE))
                .extracting(Mail::recipient, mail -> mail.contents().length())
                .containsExactly(
                        tuple("1@large.example", 40_012), tuple("3@large.example", 0), tuple("1@small.example", 2));
        assertThat(lock(1, 40_011)).extracting(Mail::recipient).containsExactly("1@small.example");
    }

    @Test
    void a_large_email_from_before_sizes_were_recorded_is_measured_before_it_is_loaded() {
        enqueueWithText(1, "large.example", "repeat('x', 40000)");
        enqueue(1, "small.example");
        db.execute("update email_outbox set payload_bytes = null");

        assertThat(lock(1, 40_011)).extracting(Mail::recipient).containsExactly("1@small.example");
        assertThat(lock(1, Integer.MAX_VALUE, LOAD))
                .extracting(mail -> mail.contents().length())
                .containsExactly(40_012);
    }

    private List<Mail> lock(int limit, int maxBytes, ClaimLimits.Admission... answers) {
        Iterator<ClaimLimits.Admission> next = List.of(answers).iterator();
        ClaimLimits limits = new ClaimLimits() {
            @Override
            public Set<UUID> skippedIds() {
                return Set.of();
            }

            @Override
            public int maxBytes() {
                return maxBytes;
            }

            @Override
            public Admission admit(UUID id, long bytes) {
                assertThat(bytes).isEqualTo(40_012);
                return next.next();
            }
        };
        return newStore().call(outbox -> outbox.within(limits).lockDue(limit));
    }

    @ParameterizedTest
    @ValueSource(ints = {4_000, 100_000})
    void large_contents_keep_every_character(int repeats) throws IOException {
        enqueueWithText(1, "large.example", "repeat('aé\\가😀\"', " + repeats + ")");

        String contents =
                TestDispatch.claimDue(claim(), 1).leased().getFirst().mail().contents();

        assertThat(new JsonMapper().readTree(contents).get("text").asText()).isEqualTo("aé\\가😀\"".repeat(repeats));
    }

    @Test
    void a_row_that_is_too_large_for_the_heap_dies_without_being_loaded() {
        enqueue(2, "mail.example");
        db.execute("update email_outbox set payload_bytes = 2147483647 where recipient = '1@mail.example'");

        assertThat(TestDispatch.claimDue(claim(), 20).leased()).hasSize(1);
        assertThat(count("reason = 'UNSENDABLE' and log::text like '%too large%'"))
                .isOne();
    }
}
