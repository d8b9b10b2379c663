package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.resend.ContentKeeper;
import dev.bookpost.db.schema.PrefixedMigrations;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.ResendResult.Outcome;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A database user who lacks rights on the tables for resending can do everything else. */
@OnDatabases(slowOn = Dbms.H2)
class KeepingPrivilegesContract extends ResendFixture {

    private static final String ALL = "select, insert, update, delete";

    private final List<OutboxEvent> heard = new CopyOnWriteArrayList<>();

    /** Runs a test as a user who has these privileges on the two tables, and all on the others. */
    private void withPrivileges(String privileges, Duration keepContents, Runnable test) {
        withPrivileges(".*_(kept|copy)", privileges, keepContents, test);
    }

    private void withPrivileges(String onTables, String privileges, Duration keepContents, Runnable test) {
        String user = "app_" + UUID.randomUUID().toString().substring(0, 8);
        boolean isPostgres = database.url.startsWith("jdbc:postgresql");
        boolean isMysql = !isPostgres && !database.url.startsWith("jdbc:h2");
        Jdbc.query(database.pool, "create user " + user + (isMysql ? " identified by" : " password") + " 'secret'");
        if (isPostgres) {
            Jdbc.query(database.pool, "grant usage on schema bookpost to " + user);
        }
        List<String> tables = isPostgres
                ? Jdbc.query(
                        database.pool,
                        "select 'bookpost.' || table_name from information_schema.tables where table_schema = 'bookpost'")
                : PrefixedMigrations.tableNames("bookpost_");
        for (String table : tables) {
            String granted = table.matches(onTables) ? privileges : ALL;
            if (!granted.isEmpty()) {
                Jdbc.query(database.pool, "grant " + granted + " on " + table + " to " + user);
            }
        }
        try (HikariDataSource restricted =
                Jdbc.pool(database.url.replaceAll("(user|password)=[^&]*&?|;DB_CLOSE_DELAY=-1", ""), 4)) {
            restricted.setUsername(user);
            restricted.setPassword("secret");
            MailOutboxBuilder builder = MailOutbox.builder(restricted)
                    .gateway(gateway)
                    .from("hello@shop.example")
                    .keepContents(keepContents)
                    .listener(heard::add);
            assertThat(builder.isMigrated()).isTrue();
            outbox = builder.build();
            test.run();
            outbox.close();
        } finally {
            if (isPostgres) {
                Jdbc.query(database.pool, "drop owned by " + user);
            }
            Jdbc.query(database.pool, "drop user " + user);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "select, update, delete", "select, insert, update"})
    void emails_are_sent_once_and_the_log_says_why_nothing_is_kept(String privileges) {
        dead(welcome(BOB), Reason.NO_SUCH_ADDRESS, new Reply(422, "Inactive recipient"));
        try (LogRecorder log = new LogRecorder(ContentKeeper.class.getName())) {
            withPrivileges(privileges, WEEK, () -> {
                UUID skipped = commit(welcome(BOB).group("order"));
                List<UUID> ids =
                        List.of(commit(welcome(ANN)), commit(welcome(ANN).group("order")));

                outbox.sendDue();

                assertThat(gateway.given()).map(Mail::id).containsExactlyInAnyOrderElementsOf(ids);
                assertThat(ids).allMatch(id -> status(id).state() == MailState.SENT);
                assertThat(status(skipped).reason()).isEqualTo(Reason.SUPPRESSED);
            });
            assertThat(log.messages())
                    .singleElement()
                    .asString()
                    .contains("not kept")
                    .containsPattern("(?i)(denied|rights).*_kept");
        }
        assertThat(Jdbc.count(database.pool, database.resendTable("kept"))).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "select"})
    void with_keeping_off_pages_erasure_and_retention_need_no_rights(String privileges) {
        withPrivileges(privileges, Duration.ZERO, () -> {
            UUID id = send(welcome(ANN));
            database.store
                    .bounces()
                    .add(List.of(new NewBounce(id, BounceType.SOFT, "5.7.26", BounceDetails.NONE, true)));
            UUID dead = dead(welcome(BOB), Reason.REFUSED, "no");

            assertThat(List.of("/", "/mails?state=UNDELIVERED", "/mails/" + id))
                    .map(console::page)
                    .allMatch(page -> page.contains(ANN));
            assertThat(console.page("/mails/" + dead)).contains("value=\"requeue\"");
            assertRefused(dead, Outcome.NO_PRIVILEGE);
            LossConsole losses = new LossConsole(console);
            assertThat(losses.run("do=dismiss-all")).contains("1 email was dismissed");
            assertThat(status(dead).state()).isEqualTo(MailState.DEAD);
            outbox.erase(ANN);
            assertThat(database.dump()).doesNotContain(ANN);
            database.passTime(Duration.ofDays(31));
            outbox.start();
            Eventually.until(() -> outbox.status(id).isEmpty());
        });
    }

    @ParameterizedTest
    @CsvSource({".*_act, dismiss, action log", ".*_(history|email), dismiss, history", ".*_copy, resend, “copy” tables"
    })
    void a_missing_right_is_named_and_the_loss_stays_open(String tables, String action, String named) {
        UUID id = send(welcome(ANN));
        database.store.bounces().add(List.of(new NewBounce(id, BounceType.SOFT, "5.7.26", BounceDetails.NONE, true)));
        LossConsole losses = new LossConsole(console);
        String form = ConsoleClient.hiddenFieldsOf(losses.ask("do=" + action + "-all"));

        withPrivileges(tables, "select", WEEK, () -> {
            assertThat(ConsoleClient.textOf(console.post("/mails", form))).contains(named, "Grant it");
            assertThat(losses.undelivered()).containsExactly(id);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "select, insert, update"})
    void without_rights_on_the_events_emails_end_and_listeners_still_hear_it(String privileges) {
        boolean isMysql = database.url.matches("jdbc:(mysql|mariadb).*");
        gateway.answerWith(mail -> new SendOutcome.Rejected(new Reply(550, "No"), Reason.NO_SUCH_ADDRESS, true, false));
        try (LogRecorder log = new LogRecorder("dev.bookpost.outbox.OutboxDatabase")) {
            withPrivileges(isMysql ? ".*_(event|origin)" : ".*_event", privileges, WEEK, () -> {
                outbox.start();
                UUID id = commit(welcome(ANN));

                Eventually.until(
                        () -> heard.stream().anyMatch(event -> event.id().equals(id)));
                assertThat(status(id).state()).isEqualTo(MailState.DEAD);
                outbox.erase(BOB);
            });
            assertThat(log.messages()).hasSize(isMysql ? 1 : 0).allMatch(line -> line.matches(".*_origin.*_event.*"));
        }
        assertThat(database.events()).isZero();
    }
}
