package dev.bookpost.tests.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.alerts.RestoreAlert;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.restore.CheckedTransactions;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.restore.RestoreSigns;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import dev.bookpost.tests.resend.LossConsole;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a restore, an email that may already have been sent waits for a person, on every database. */
@OnDatabases
class RestoreContract extends RestoreFixture {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration WEEK = Duration.ofDays(7);

    /** Leaves what a dump of a running outbox has, some time after it was taken. */
    private void loadDumpAfter(Duration time) {
        database.store.call(tx ->
                Optional.ofNullable(tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                        .retryAt()));
        tables.imitateDump();
        tables.passTime(time);
    }

    private UUID queueIn(MailState state, UUID lease, Duration delay) {
        return end(queue(state.name()), new MailProgress(state, null, lease, delay, 1, null, false), null);
    }

    private List<String> sentSubjects() {
        return sent().stream().map(MessageContent::subject).toList();
    }

    private void resendAllRestored() {
        operator.confirm(operator.ask("do=requeue-all&reason=RESTORED"), "arrived=true");
    }

    @Test
    void the_statement_sets_aside_what_may_have_been_sent_and_nothing_else() {
        UUID refused = dead(welcome(ANN), Reason.REFUSED, "550 No");
        List<UUID> risky = List.of(
                queueIn(MailState.SENDING, UUID.randomUUID(), HOUR),
                queueIn(MailState.PUBLISHED, null, HOUR),
                queueIn(MailState.PENDING, null, HOUR),
                queue("due"));
        UUID reminder = commit(reminder());

        restore();
        queue("new");
        outbox.sendDue();

        assertThat(sentSubjects()).containsExactly("new");
        assertThat(risky).map(this::status).allSatisfy(email -> {
            assertThat(email.state()).isEqualTo(MailState.DEAD);
            assertThat(email.reason()).isEqualTo(Reason.LOST);
            assertThat(email.uncertain()).isTrue();
        });
        assertThat(operator.listed(RESTORED)).containsExactlyInAnyOrderElementsOf(risky);
        assertThat(status(reminder).state()).isEqualTo(MailState.PENDING);
        assertThat(status(refused).reason()).isEqualTo(Reason.REFUSED);
        assertThat(outbox.stats().paused()).isFalse();
        assertThat(tables.isMarkedRestored()).isFalse();
    }

    @Test
    void a_parked_group_of_more_than_one_batch_is_set_aside_and_resent_in_order() {
        try (Connection connection = begin()) {
            for (int n = 0; n < 1_050; n++) {
                outbox.enqueue(connection, welcome(ANN).group("order").subject("n" + n));
            }
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        database.store.parkLongGroups();

        restore();
        assertThat(outbox.stats().dead()).isEqualTo(1_050);
        resendAllRestored();

        assertThat(outbox.stats().pending()).isEqualTo(1_050);
        assertThat(database.store.<List<Mail>>call(tx -> tx.lockDue(10)))
                .singleElement()
                .satisfies(first -> assertThat(first.contents()).contains("\"n0\""));
    }

    @Test
    void a_dump_is_recognised_once_and_spares_emails_that_were_enqueued_since() {
        UUID old = queue("old");
        loadDumpAfter(HOUR);
        queue("since");

        outbox = process().build();
        outbox.sendDue();

        assertThat(sentSubjects()).containsExactly("since");
        assertThat(operator.listed(RESTORED)).containsExactly(old);
        outbox.requeue(old);
        outbox = process().build();
        assertThat(outbox.sendDue()).isOne();
    }

    @Test
    void processes_that_start_together_record_it_once_with_one_log_line_and_one_alert() throws InterruptedException {
        queue("old");
        loadDumpAfter(HOUR);
        List<String> alerts = new CopyOnWriteArrayList<>();
        List<OutboxEvent> events = new CopyOnWriteArrayList<>();

        try (LogRecorder log = new LogRecorder(RestoreCheck.class.getName())) {
            List<JdbcMailOutbox> processes = Eventually.atOnce(
                    3, n -> process().alerts(alerts::add).listener(events::add).open());
            Eventually.until(() -> !alerts.isEmpty());
            processes.forEach(JdbcMailOutbox::close);
            process().alerts(alerts::add).open().close();

            assertThat(log.messages()).singleElement().asString().contains("loaded from a dump", "set aside: 1.");
        }
        assertThat(alerts).singleElement().asString().contains("restored from a backup", "set aside: 1.");
        assertThat(events).isEmpty();
        assertThat(sent()).isEmpty();
    }

    @Test
    void a_sender_announces_a_restore_that_a_process_without_a_channel_has_recorded() {
        restore();
        List<String> alerts = new CopyOnWriteArrayList<>();

        outbox = process().alerts(alerts::add).open();

        Eventually.until(() -> !alerts.isEmpty());
        assertThat(alerts).singleElement().asString().contains("set aside: 0.").doesNotContain("Resend");
    }

    @Test
    void a_statement_that_is_run_late_takes_effect_with_the_next_heartbeat() {
        gateway.answerWith(mail -> new SendOutcome.Rejected(new Reply(450, "450 Busy"), null, true, false));
        UUID retried = queue("retried");
        outbox = process().retryDelay(HOUR).open();
        Eventually.until(() -> status(retried).attempts() == 1);

        tables.markRestored();

        Eventually.until(() -> status(retried).state() == MailState.DEAD);
        Eventually.until(() -> outbox.stats().relay().state() == RelayState.REACHABLE);
        assertThat(tables.isMarkedRestored()).isFalse();
    }

    @Test
    void the_renewal_of_an_idle_heartbeat_reads_the_statement_too() {
        UUID dispatcher = UUID.randomUUID();
        Instant retryAt =
                database.store.call(tx -> tx.report(dispatcher, new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                        .retryAt());
        tables.imitateDump();
        tables.markRestored();

        assertThat(database.store.renewHeartbeat(dispatcher, retryAt, HOUR))
                .hasValueSatisfying(
                        reply -> assertThat(reply.isMarkedRestored()).isTrue());
        RestoreSigns signs =
                database.store.manage(repository -> repository.restores().signs());
        assertThat(signs.heartbeats()).singleElement().satisfies(heartbeat -> {
            assertThat(heartbeat.cameThroughDump()).isFalse();
            assertThat(heartbeat.writtenAt()).isBeforeOrEqualTo(signs.now());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void after_an_error_a_sender_suspects_a_dump_unless_it_finds_its_last_heartbeat(boolean hasLostHeartbeats) {
        Duration outage = Duration.ofMinutes(10);
        OutboxTransactions beforeOutage = new OutboxTransactions() {
            @Override
            public <R> R call(Function<OutboxRepository, R> work) {
                return database.store.call(work);
            }

            @Override
            public Optional<HeartbeatReply> renewHeartbeat(UUID dispatcher, Instant retryAt, Duration extraLifetime) {
                return Optional.empty();
            }

            @Override
            public HeartbeatReply writeHeartbeat(
                    UUID dispatcher, DispatcherReport report, Consumer<OutboxRepository> otherWork) {
                Instant writtenAt = database.store
                        .writeHeartbeat(dispatcher, report, otherWork)
                        .writtenAt();
                tables.passTime(hasLostHeartbeats ? outage.plusSeconds(10) : outage);
                return new HeartbeatReply(null, false, null, writtenAt.minus(outage), false);
            }
        };
        CheckedTransactions sender = new CheckedTransactions(beforeOutage, RestoreCheck.of(database.store));
        UUID id = queue("old");
        sender.writeHeartbeat(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0), tx -> {});
        tables.imitateDump(); // a logical replica looks the same
        assertThatThrownBy(() -> sender.call(tx -> {
                    throw new IllegalStateException("The database is unavailable");
                }))
                .hasMessageContaining("unavailable");

        int claimable = sender.call(tx -> tx.lockDue(10).size());

        assertThat(claimable).isEqualTo(hasLostHeartbeats ? 0 : 1);
        assertThat(status(id).state()).isEqualTo(hasLostHeartbeats ? MailState.DEAD : MailState.PENDING);
    }

    @Test
    void while_it_cannot_be_recorded_nothing_changes_or_is_sent_and_the_log_says_why() {
        UUID id = queue("old");
        tables.markRestored();
        tables.run("alter table " + tables.control() + " add constraint refuses_restores check (restored_at is null)");
        try (LogRecorder log = new LogRecorder(RestoreCheck.class.getName());
                LogRecorder dispatcher = new LogRecorder(Dispatcher.class.getName())) {
            outbox = process().open();
            Eventually.until(() -> !dispatcher.messages().isEmpty());

            assertThatThrownBy(outbox::sendDue).isInstanceOf(OutboxStoreException.class);
            assertThat(log.events)
                    .filteredOn(event -> event.getLevel() == Level.ERROR)
                    .singleElement()
                    .satisfies(event -> {
                        assertThat(event.getMessage()).contains("could not record");
                        assertThat(ThrowableProxyUtil.asString(event.getThrowableProxy()))
                                .containsIgnoringCase("refuses_restores");
                    });
            assertThat(status(id).state()).isEqualTo(MailState.PENDING);
        } finally {
            tables.run("alter table " + tables.control() + " drop constraint refuses_restores");
        }
        Eventually.until(() -> status(id).state() == MailState.DEAD);
        assertThat(sent()).isEmpty();
    }

    @Test
    void a_schema_that_lacks_the_column_still_sends() {
        queue("old");
        tables.run("alter table " + tables.control() + " rename column restored to not_migrated");
        try {
            assertThat(outbox.sendDue()).isOne();
        } finally {
            tables.run("alter table " + tables.control() + " rename column not_migrated to restored");
        }
    }

    @Test
    void the_cleanup_keeps_the_last_heartbeats_and_counts_from_the_restore() {
        UUID id = queue("old");
        loadDumpAfter(WEEK);
        loadDumpAfter(WEEK.multipliedBy(10));
        database.store.applyRetention(WEEK, 100);
        assertThat(tables.count(tables.heartbeats())).isOne();

        outbox = process().build();
        tables.passTime(WEEK.minus(HOUR));
        database.store.applyRetention(WEEK, 100);
        assertThat(operator.listed(RESTORED)).containsExactly(id);

        tables.passTime(HOUR.multipliedBy(2));
        database.store.applyRetention(WEEK, 100);
        assertThat(status(id).reason()).isEqualTo(Reason.TOO_OLD);
    }

    @Test
    void they_are_requeued_only_by_id_or_by_their_own_reason() {
        UUID crashed = dead(welcome(ANN), Reason.LOST, "No reply");
        UUID byId = queue("by id");
        UUID ticked = queue("ticked");
        UUID last = queue("last");
        restore();

        assertThat(outbox.requeueAll(EmailFilter.all(), Reason.LOST, true))
                .isEqualTo(new BulkResult(4, 1, Map.of(ActionResult.WRONG_STATE, 3)));
        assertThat(operator.listed("?reason=LOST")).containsExactly(crashed);
        String question = operator.ask("do=requeue-all");
        assertThat(question).contains("Resend 1 email?", "restored from a backup are left out");
        operator.confirm(question, "arrived=true");
        outbox.requeueAll(EmailFilter.all(), null, false);
        operator.run("do=discard-all&reason=LOST");
        assertThat(operator.listed("?state=DEAD")).containsExactlyInAnyOrder(byId, ticked, last);

        assertThat(outbox.tryRequeue(byId)).isEqualTo(ActionResult.DONE);
        operator.confirm(operator.ask("do=requeue&id=" + ticked), "arrived=true");
        assertThat(operator.listed(RESTORED)).containsExactly(last);
        operator.run("do=requeue-all&reason=RESTORED");
        assertThat(operator.listed(RESTORED)).as("without the tick").containsExactly(last);
        resendAllRestored();
        assertThat(outbox.stats().dead()).isZero();
    }

    @Test
    void a_bounce_that_is_read_again_does_not_undo_the_delivery_of_a_resent_one() {
        UUID id = queue("bounced after the backup");
        restore();
        database.store.bounces().add(List.of(new NewBounce(id, BounceType.SOFT, "5.2.2", BounceDetails.NONE, true)));

        resendAllRestored();
        outbox.sendDue();

        assertThat(sent()).hasSize(1);
        assertThat(operator.undelivered()).isEmpty();
        assertThat(operator.ask("do=resend-all")).contains("Nothing to resend");
    }

    @Test
    void a_sender_without_a_channel_logs_the_alert() {
        queue("old");
        tables.markRestored();
        try (LogRecorder log = new LogRecorder("dev.bookpost.application.outbox.alerts.RestoreAlert");
                JdbcMailOutbox sender = process().build()) {
            sender.start();

            Eventually.until(() -> !log.messages().isEmpty());

            assertThat(log.messages())
                    .singleElement()
                    .asString()
                    .startsWith("Alert: The database was restored")
                    .contains("set aside: 1.");
        }
    }

    @Test
    void a_logged_alert_is_not_logged_after_a_restart_but_still_reaches_a_channel() {
        queue("old");
        tables.markRestored();
        List<String> posted = new ArrayList<>();
        try (LogRecorder log = new LogRecorder(RestoreAlert.class.getName())) {
            try (JdbcMailOutbox sender = process().build()) {
                sender.start();
                Eventually.until(() -> !database.store.alerts().values().isEmpty());
            }

            checkRestoreAlert(null);

            assertThat(log.messages()).hasSize(1);
        }
        checkRestoreAlert(posted::add);
        checkRestoreAlert(posted::add);
        assertThat(posted).hasSize(1);
    }

    /** Does what a new process does. Takes null for one without a channel. */
    private void checkRestoreAlert(AlertChannel channel) {
        InstantSource clock = InstantSource.system();
        new RestoreAlert(
                        database.store,
                        Optional::empty,
                        database.store.alerts(),
                        new AlertPoster(channel, clock),
                        clock)
                .check();
    }

    @Test
    void one_that_dies_after_its_requeue_has_lost_the_mark() {
        UUID id = queue("old");
        restore();
        outbox.requeue(id);

        end(id, OutboxContract.ended(MailState.DEAD, Reason.LOST), null);

        assertThat(operator.listed(RESTORED)).isEmpty();
        assertThat(outbox.requeueAll(EmailFilter.all(), null, false).done()).isOne();
    }

    @Test
    void only_an_email_that_may_have_reached_the_recipient_replaces_one_that_is_set_aside() {
        for (String subject : List.of("confirmed", "wrong", "changed")) {
            commit(welcome(ANN).group("kept").subject(subject).kind(subject));
        }
        outbox.discard(commit(welcome(ANN).group("kept").subject("discarded before the backup")));
        commit(reminder().group("kept"));
        commit(welcome(ANN).group(RequeueRule.RESENT_GROUP + "left").subject("copy"));
        UUID overtaken = commit(welcome(ANN).group("overtaken").subject("overtaken"));
        restore();
        commit(welcome(ANN).group("overtaken").subject("cancelled"));
        outbox.sendDue();

        operator.run("do=discard-all&reason=RESTORED&kind=wrong");
        resendAllRestored();
        outbox.sendDue();

        assertThat(sentSubjects())
                .containsExactlyInAnyOrder("cancelled", "confirmed", "changed", "copy")
                .containsSubsequence("confirmed", "changed");
        assertThat(outbox.tryRequeue(overtaken)).isEqualTo(ActionResult.SUPERSEDED);
    }

    @Test
    void one_is_replaced_once_a_later_one_has_been_resent() {
        UUID confirmed = commit(welcome(ANN).group("order"));
        UUID cancelled = commit(welcome(ANN).group("order"));
        restore();

        outbox.requeue(cancelled);

        assertThat(outbox.tryRequeue(confirmed)).isEqualTo(ActionResult.SUPERSEDED);
    }

    @Test
    void the_console_names_the_restore_and_each_count_equals_its_list() {
        dead(welcome(ANN), Reason.LOST, "No reply");
        UUID id = queue("one");
        queue("two");
        restore();
        database.store.call(tx ->
                Optional.ofNullable(tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                        .retryAt()));

        String overview = console.page("/");

        assertThat(overview)
                .contains("2 emails are dead (Restored from a backup)", "1 email is dead (The sender crashed")
                .doesNotContain("Sending normally");
        assertThat(LossConsole.countsOn(overview))
                .containsKey(RESTORED)
                .allSatisfy((link, count) -> assertThat(operator.listed(link)).hasSize(count));
        assertThat(console.page("/mails?state=DEAD"))
                .contains("reason=RESTORED", "Discard all 3")
                .doesNotContain("Resend all 3");
        assertThat(List.of(
                        console.page("/mails" + RESTORED),
                        console.page("/mails/" + id),
                        operator.ask("do=discard-all&reason=RESTORED")))
                .allSatisfy(page ->
                        assertThat(page).contains("Restored from a backup").doesNotContain("crashed", "no reply"));

        operator.run("do=discard-all");
        assertThat(console.page("/")).contains("Sending normally").doesNotContain("restore");
    }
}
