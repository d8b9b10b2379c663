package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.outbox.OutboxContract;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The outbox in PostgreSQL, from both of its sides. */
class JooqOutboxTest extends OutboxContract {

    private static final Database DATABASE = new Database(TestDatabase.shared(), null);

    private final AtomicInteger wakeUps = new AtomicInteger();
    private final Transactions business = DATABASE.transactions(wakeUps::incrementAndGet);

    @BeforeEach
    void empty() {
        TestDatabase.run("truncate email_outbox, email_history, email_suppression");
        TestDatabase.run("update outbox_control set paused_since = null");
    }

    @Override
    protected OutboxTransactions outbox() {
        return new JooqOutboxStore(DATABASE.dataSource(), DATABASE.schema());
    }

    @Override
    protected void add(NewMail mail) {
        business.call(tx -> {
            tx.outbox().add(mail);
            return null;
        });
    }

    @Override
    protected void passTime(Duration time) {
        TestDatabase.run("update email_outbox set next_attempt_at = next_attempt_at - interval '" + time + "'");
    }

    @Test
    void a_mail_exists_only_if_its_transaction_committed() {
        assertThatThrownBy(() -> business.call(tx -> {
            tx.outbox().add(greeting("never", null));
            throw new IllegalStateException("rolled back");
        })).hasMessage("rolled back");
        assertThat(lockDue(10)).isEmpty();
        assertThat(wakeUps).hasValue(0);

        add(greeting("greeting", null));
        assertThat(lockDue(10)).extracting(Mail::contents).containsExactly("{\"name\": \"민지\"}");
        assertThat(wakeUps).hasValue(1);
    }

    @Test
    void two_processes_never_have_the_same_mail_in_hand() {
        add(greeting("greeting", null));
        List<Mail> second = outbox().call(first -> {
            assertThat(first.lockDue(10)).hasSize(1);
            return lockDue(10);
        });
        assertThat(second).isEmpty();
    }

    @Test
    void a_withdrawn_mail_is_not_sent_and_says_if_it_may_arrive() {
        NewMail waiting = greeting("reminder", null);
        NewMail inHand = greeting("reminder", null);
        add(waiting);
        withdraw(waiting);
        add(inHand);
        save(lockDue(10), leased(UUID.randomUUID()));
        withdraw(inHand);

        assertThat(lockDue(10)).isEmpty();
        assertThat(about(waiting)).extracting(TrackedMail::state).containsExactly(MailState.WITHDRAWN);
        assertThat(TestDatabase.<Boolean>get("select uncertain from email_history order by seq"))
                .containsExactly(false, true);
    }

    @Test
    void a_mail_can_be_followed_to_its_end() {
        NewMail mail = greeting("greeting", null);
        add(mail);
        assertThat(about(mail)).extracting(TrackedMail::state).containsExactly(MailState.PENDING);
        List<Mail> claimed = lockDue(10);
        save(claimed, leased(UUID.randomUUID()));
        assertThat(about(mail)).extracting(TrackedMail::state).containsExactly(MailState.SENDING);
        save(claimed, ended(MailState.SENT, null));
        assertThat(about(mail)).singleElement().satisfies(sent -> {
            assertThat(sent.state()).isEqualTo(MailState.SENT);
            assertThat(sent.finishedAt()).isNotNull();
        });
    }

    @Test
    void a_paused_outbox_hands_out_nothing() {
        add(greeting("greeting", null));
        TestDatabase.run("update outbox_control set paused_since = now()");
        assertThat(lockDue(10)).isEmpty();
        TestDatabase.run("update outbox_control set paused_since = null");
        assertThat(lockDue(10)).hasSize(1);
    }

    @Test
    void a_record_is_still_needed_while_the_outbox_is_paused_or_the_mail_locked() {
        add(greeting("greeting", null));
        UUID lease = UUID.randomUUID();
        List<Mail> mails = lockDue(10);
        save(mails, leased(lease));
        outbox().call(other -> {
            assertThat(other.lockLeased(List.of(mails.getFirst().id()))).hasSize(1);
            assertThat(lockPublished(mails, lease)).isEmpty();
            return assertThat(findPublished(mails, lease)).hasSize(1);
        });
        TestDatabase.run("update outbox_control set paused_since = now()");
        assertThat(lockPublished(mails, lease)).isEmpty();
        assertThat(findPublished(mails, lease)).hasSize(1);
    }

    @Test
    void a_mail_of_a_newer_program_is_left_to_it() {
        add(greeting("greeting", null));
        TestDatabase.run("update email_outbox set version = " + (NewMail.VERSION + 1));
        assertThat(lockDue(10)).isEmpty();
    }

    @Test
    void an_address_is_suppressed_with_the_words_of_the_relay() {
        add(greeting("greeting", null));
        saveAsSentToNobody(lockDue(10));
        assertThat(TestDatabase.get("select recipient || ': ' || reply from email_suppression"))
                .containsExactly("minji@mail.example: 550 5.1.1 no such user");
    }

    @Test
    void damaged_rows_can_still_be_claimed() {
        add(greeting("greeting", null));
        TestDatabase.run("update email_outbox set recipient = 'no address', payload = '[]', log = '{}', locale = '?'");
        assertThat(lockDue(10)).hasSize(1);
    }

    /** In autumn an hour comes twice. Here it is the present one. */
    @Test
    void no_mail_is_early_while_clocks_are_set_back() {
        Instant now = Instant.now();
        ZonedDateTime end = now.atZone(ZoneOffset.UTC).plusMinutes(90); // of summer time, on its own clock
        String zone = "<WINTER>0<SUMMER>,%d/0,%d/%tR".formatted(
                end.minusDays(100).getDayOfYear() - 1, end.getDayOfYear() - 1, end);
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(TestDatabase.create("autumn"));
            pool.setConnectionInitSql("set time zone '" + zone + "'");
            Database database = new Database(pool, null);
            database.transactions(() -> {}).call(tx -> {
                tx.outbox().add(new NewMail(
                        "later", UUID.randomUUID(), null, new EmailAddress("minji@mail.example"), Locale.KOREAN,
                        new Greeting("민지"), now.plus(MINUTE.multipliedBy(30)), null));
                return null;
            });
            List<Mail> due = new JooqOutboxStore(database.dataSource(), database.schema()).call(outbox -> outbox.lockDue(10));
            assertThat(due).isEmpty();
        }
    }

    private void withdraw(NewMail mail) {
        business.call(tx -> {
            tx.outbox().withdraw(mail.kind(), mail.reference());
            return null;
        });
    }

    private List<TrackedMail> about(NewMail mail) {
        return business.call(tx -> tx.outbox().about(List.of(mail.reference())));
    }
}
