package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.tests.Eventually;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backlog and a gateway that takes no time, so that the dispatcher claims ahead and settles in the background. */
@Tag("slow")
class FullSpeedTest extends OutboxFixture {

    private static final int BACKLOG = 2_000;

    @Test
    void sending_stops_while_results_cannot_be_written() {
        FakeGateway gateway = new FakeGateway();
        enqueue(BACKLOG, "mail.example");
        db.execute("create sequence failures");
        db.execute("alter table email_history add constraint broken check (nextval('failures') < 0)");
        try {
            start(gateway);
            Eventually.until(
                    () -> db.fetchSingle("select last_value from failures").get(0, int.class) >= 30);

            assertThat(gateway.given().size()).isBetween(1, 300);
        } finally {
            db.execute("alter table email_history drop constraint broken");
            db.execute("drop sequence failures");
        }

        await(BACKLOG, "state = 'SENT' and attempt_count = 0 and not uncertain");
        assertThat(gateway.given()).extracting(Mail::id).hasSize(BACKLOG).doesNotHaveDuplicates();
    }

    @Test
    void shutdown_writes_every_result_and_leaves_no_lease() throws InterruptedException {
        FakeGateway gateway = new FakeGateway();
        enqueue(BACKLOG, "mail.example");
        CountDownLatch underWay = new CountDownLatch(200);
        gateway.answerWith(email -> {
            underWay.countDown();
            return new FakeGateway().send(email);
        });
        Dispatcher dispatcher = start(gateway);
        assertThat(underWay.await(1, TimeUnit.MINUTES)).isTrue();

        dispatcher.close();

        assertThat(count("state = 'SENT'")).isEqualTo(gateway.given().size());
        assertThat(count("state = 'SENDING'")).isZero();
    }
}
