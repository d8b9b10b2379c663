package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.console.Mails;
import dev.bookpost.application.studio.member.Accounts;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token.Purpose;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.studio.Database;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Names and addresses do not stay longer than they are needed. */
class ForgettingTest {

    public record Greeting(String name) {}

    private final Transactions transactions = new Database(TestDatabase.shared(), null).transactions(() -> {});

    @BeforeEach
    void empty() {
        TestDatabase.run("truncate email_outbox, email_history, member cascade");
    }

    @Test
    void members_who_never_confirmed_their_address_are_forgotten() {
        addMember("invited@mail.example", 31, false);
        TestDatabase.run("update member set password_hash = null"); // as of people who book by telephone
        addMember("new@mail.example", 29, false);
        addMember("old@mail.example", 31, false);
        addMember("confirmed@mail.example", 31, true);

        Clock clock = Clock.systemUTC();
        new Accounts(transactions, new Reminders(clock), null, clock).forget();
        assertThat(TestDatabase.<String>get("select email from member where name <> '' order by email"))
                .containsExactly("confirmed@mail.example", "invited@mail.example", "new@mail.example");
    }

    /** The link of an old reminder, pressed while the account is erased. */
    @Test
    void an_erased_member_does_not_return_with_a_request_under_way() {
        Clock clock = Clock.systemUTC();
        Member member = Member.of(new EmailAddress("minji@mail.example"), ZoneOffset.UTC);
        String token = transactions.call(tx -> {
            tx.members().add(member, "a hash");
            return tx.members().issue(member, Purpose.UNSUBSCRIBE, null, clock.instant()).text();
        });
        CompletableFuture<Void> unsubscribed = transactions.call(tx -> {
            tx.members().lock(member.id());
            CompletableFuture<Void> waiting = CompletableFuture.runAsync(
                    () -> new Accounts(transactions, new Reminders(clock), null, clock).unsubscribe(token));
            Eventually.until(() -> !TestDatabase.get("select 1 from pg_locks where not granted").isEmpty());
            tx.members().erase(member);
            return waiting;
        });
        assertThat(unsubscribed).failsWithin(Eventually.LONGEST).withThrowableThat().withCauseInstanceOf(Refusal.class);
        assertThat(TestDatabase.<String>get("select name from member")).containsExactly("");
    }

    private void addMember(String address, int daysAgo, boolean confirmed) {
        EmailAddress email = new EmailAddress(address);
        Member member = Member.of(email, ZoneOffset.UTC);
        transactions.call(tx -> {
            tx.members().add(confirmed ? member.withConfirmed(email) : member, "a hash");
            return tx.members().issue(member, Purpose.SESSION, null, Instant.now());
        });
        TestDatabase.run("update member set created_at = now() - interval '%d days' where id = '%s'"
                .formatted(daysAgo, member.id()));
    }

    @Test
    void dead_mails_lose_their_contents_and_finished_ones_their_record() {
        for (int mail = 0; mail < 3; mail++) {
            transactions.call(tx -> {
                tx.outbox().add(new NewMail("greeting", UUID.randomUUID(), null, new EmailAddress("minji@mail.example"),
                        Locale.KOREAN, new Greeting("민지"), null, null));
                return null;
            });
        }
        TestDatabase.run("update email_outbox set dead = true, reason = 'REFUSED', next_attempt_at = now() - "
                + "interval '31 days' where seq > (select min(seq) from email_outbox)");
        Mails mails = new Mails(transactions, (mail, part) -> Optional.empty(), null);

        new JooqOutboxStore(TestDatabase.shared(), null).applyRetention(Duration.ofDays(30), 500);
        assertThat(TestDatabase.<String>get("select state from email order by seq"))
                .containsExactly("PENDING", "DISCARDED", "DISCARDED");

        TestDatabase.run("update email_history set finished_at = now() - interval '31 days'");
        new JooqOutboxStore(TestDatabase.shared(), null).applyRetention(Duration.ofDays(30), 500);
        assertThat(TestDatabase.<String>get("select state from email")).containsExactly("PENDING");
    }
}
