package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.ClaimEmailsUseCase;
import dev.bookpost.application.outbox.dispatch.ClaimedEmail;
import dev.bookpost.application.outbox.dispatch.DecryptingGateway;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.SendResult;
import dev.bookpost.application.outbox.dispatch.SettleEmailsUseCase;
import dev.bookpost.application.outbox.dispatch.TestDispatch;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.tests.Eventually;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Claim, send and settle, each called on its own and without a dispatcher. */
class UseCasesTest extends OutboxFixture {

    private final DispatchObserver observer = new DispatchObserver() {};
    private final SettleEmailsUseCase settle = new SettleEmailsUseCase(newStore(), observer);

    private List<ClaimedEmail> claim(int limit) {
        return TestDispatch.claimDue(new ClaimEmailsUseCase(newStore(), ClaimSource.QUEUE, rules, observer), limit)
                .leased();
    }

    private SendResult sendOne() {
        enqueue(1, "mail.example");
        return TestDispatch.sender(new FakeGateway(), rules, settings, observer).send(claim(1).getFirst());
    }

    @Test
    void claim_leases_each_email_once() {
        enqueue(3, "mail.example");
        assertThat(claim(2)).hasSize(2);
        assertThat(claim(2)).hasSize(1);
        assertThat(count("state = 'SENDING'")).isEqualTo(3);
    }

    @Test
    void send_writes_nothing_and_settle_writes_its_result() {
        SendResult result = sendOne();
        assertThat(count("state = 'SENDING'")).isOne();
        assertThat(settle.settle(List.of(result))).isEmpty();
        assertThat(count("state = 'SENT'")).isOne();
    }

    @Test
    void settle_keeps_the_result_for_a_locked_email() {
        SendResult result = sendOne();
        db.transaction(tx -> {
            tx.dsl().execute("select id from email_outbox for update");
            assertThat(settle.settle(List.of(result))).containsExactly(result);
        });
    }

    /** Keeping it until the lease ends would delay a shutdown. */
    @ParameterizedTest
    @ValueSource(strings = {"delete from email_outbox", "update email_outbox set lease = gen_random_uuid()"})
    void settle_drops_the_result_for_an_email_that_is_no_longer_ours(String change) {
        SendResult result = sendOne();
        db.execute(change);
        assertThat(settle.settle(List.of(result))).isEmpty();
        assertThat(count("state = 'SENT'")).isZero();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "another key")
    void an_encrypted_email_waits_uncounted_for_a_process_with_its_key(String wrongKey) {
        PayloadCipher cipher = new AesPayloadCipher("the key");
        enqueue(email("ann@mail.example", null), cipher);
        assertThat(db.fetchValue("select payload::text from email_outbox").toString())
                .doesNotContain("s3cret");
        FakeGateway gateway = new FakeGateway();

        Dispatcher wrong = start(new DecryptingGateway(gateway, new AesPayloadCipher(wrongKey), MINUTE));
        awaitFlow(MailFlow.KEY_MISSING);
        await(1, "jsonb_array_length(log) > 3 and attempt_count = 0");
        wrong.close();

        start(new DecryptingGateway(gateway, cipher, MINUTE));
        await(1, "state = 'SENT'");
        assertThat(gateway.given()).extracting(Mail::contents).containsExactly("{\"token\": \"s3cret\"}");
    }

    @Test
    void a_late_commit_is_found_while_a_backlog_is_being_claimed() {
        enqueue(500, "backlog.example");
        ClaimEmailsUseCase claim = new ClaimEmailsUseCase(newStore(), ClaimSource.QUEUE, rules, observer);
        TestDispatch.claimDue(claim, 1);
        enqueue(1, "late.example");
        db.execute("update email_outbox set next_attempt_at = '2000-01-01' where recipient = '1@late.example'");
        Eventually.until(() -> TestDispatch.claimDue(claim, 1)
                .leased()
                .getFirst()
                .mail()
                .recipient()
                .equals("1@late.example"));
        assertThat(count("state = 'SENDING'")).isLessThan(200);
    }
}
