package dev.bookpost.tests.bounces;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.bounces.ReadBouncesUseCase;
import dev.bookpost.application.outbox.bounces.RecordBounceUseCase;
import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.outbox.postgres.JooqBounceRepository;
import dev.bookpost.persistence.outbox.postgres.JooqMailboxStatus;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Program;
import java.io.IOException;
import org.jooq.impl.DataSourceConnectionProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The readers here share only the database with the console, as another process or the library would. */
class MailboxStatusTest {

    private static final Client VIEWER = Program.staff(Program.newEmail(), "VIEWER");
    private static final String NOTICE = "Reading the bounce mailbox has been failing since";
    private static final BounceSource WORKING = handler -> {};
    private static final BounceSource FAILING = handler -> {
        throw new IOException("Login failed\0 for <ann@mail.example>");
    };

    private final JdbcTransactions transactions = new JdbcTransactions(
            ((DataSourceConnectionProvider) Program.DB.configuration().connectionProvider()).dataSource(), null);
    private final MailboxStatus reader = new JooqMailboxStatus(transactions);

    @AfterEach
    void clear() {
        Program.DB.execute("delete from outbox_mailbox_failure");
    }

    private void read(BounceSource source, MailboxStatus status) {
        RecordBounceUseCase record = new RecordBounceUseCase(new JooqBounceRepository(transactions::call));
        new ReadBouncesUseCase(source, record, status).run();
    }

    private static String console() {
        return VIEWER.get("/console").response().body();
    }

    private static void letPass(String time) {
        Program.DB.execute("""
                update outbox_mailbox_failure
                set seen_at = seen_at - ?::interval, expires_at = expires_at - ?::interval""", time, time);
    }

    @Test
    void a_failure_is_shown_until_the_mailbox_recovers() {
        read(FAILING, reader);
        assertThat(console()).contains(NOTICE, "Login failed").doesNotContain("ann@mail.example");
        read(WORKING, reader);
        assertThat(console()).doesNotContain(NOTICE);
    }

    @Test
    void an_unexpected_error_is_shown_without_its_details() {
        read(
                handler -> {
                    throw new IllegalStateException("select secret");
                },
                reader);
        assertThat(console()).contains(NOTICE, "Could not process a bounce").doesNotContain("select secret");
    }

    @Test
    void a_failure_expires_when_its_reader_stops() {
        read(FAILING, reader);
        letPass("6 minutes");
        assertThat(console()).doesNotContain(NOTICE);
    }

    @Test
    void a_failure_outlasts_a_long_poll_interval() {
        read(FAILING, reader);
        letPass("1 hour");
        read(FAILING, reader);
        letPass("1 hour");
        assertThat(console()).contains(NOTICE);
    }

    @Test
    void a_restart_ends_a_failure_but_a_second_reader_does_not_hide_it() {
        MailboxStatus other = new JooqMailboxStatus(transactions);
        read(FAILING, reader);
        read(WORKING, other);
        assertThat(console()).doesNotContain(NOTICE);

        read(FAILING, reader);
        read(WORKING, other);
        assertThat(console()).contains(NOTICE);
    }
}
