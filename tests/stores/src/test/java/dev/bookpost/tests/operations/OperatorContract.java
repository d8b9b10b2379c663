package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.bookpost.application.outbox.operations.DeadBatches;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LogEntry;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.health.DeliveryFigures;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.Overview.DeadGroup;
import dev.bookpost.domain.outbox.health.Overview.Minute;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What operators see and do, on every database, also while dispatchers work on the same emails. */
@OnDatabases(slowOn = Dbms.H2)
class OperatorContract extends ConsoleFixture {

    static final Set<MailState> ANY_STATE = EnumSet.allOf(MailState.class);
    private static final String OPERATOR = "운영자";
    private static final DeadFilter ANY_DEAD = new DeadFilter(EmailQuery.ANY, null);

    private Operations operations() {
        return new Operations(database.store, new Operator(OPERATOR, true, true));
    }

    @Test
    void an_email_that_is_claimed_at_the_same_moment_is_not_discarded() {
        UUID id = commit(welcome(ANN));

        CompletableFuture<ActionResult> discarded = database.store.call(tx -> {
            List<Mail> claimed = tx.lockDue(1);
            CompletableFuture<ActionResult> waiting =
                    CompletableFuture.supplyAsync(() -> operations().control().discard(id));
            Eventually.until(database::hasLockWait);
            tx.save(List.of(claimed.getFirst().with(OutboxContract.leased(UUID.randomUUID()))));
            return waiting;
        });

        assertThat(discarded.join()).isEqualTo(ActionResult.WRONG_STATE);
        assertThat(status(id).state()).isEqualTo(MailState.SENDING);
    }

    @Test
    void an_email_that_someone_requeues_is_not_discarded_with_the_dead_ones() {
        UUID id = dead(welcome(ANN), Reason.REFUSED, "no");

        CompletableFuture<BulkResult> discarded = manage(repository -> {
            repository.requeue(List.of(id), UUID.randomUUID(), OPERATOR);
            CompletableFuture<BulkResult> waiting =
                    CompletableFuture.supplyAsync(() -> new DeadBatches(ANY_DEAD).discard(operations(), false, 10));
            Eventually.until(database::hasLockWait);
            return waiting;
        });

        assertThat(discarded.join()).isEqualTo(new BulkResult(1, 0, Map.of(ActionResult.WRONG_STATE, 1)));
        assertThat(status(id).state()).isEqualTo(MailState.PENDING);
    }

    @Test
    void two_operators_requeue_an_email_once() {
        List<UUID> dead = List.of(dead(welcome(ANN), Reason.REFUSED, "no"));

        int first = manage(repository -> repository.requeue(dead, UUID.randomUUID(), BOB));
        int second = manage(repository -> repository.requeue(dead, UUID.randomUUID(), OPERATOR));

        assertThat(List.of(first, second)).containsExactly(1, 0);
        assertThat(operations().log().latestAbout(dead.getFirst()))
                .map(LogEntry::operator)
                .contains(BOB);
        outbox.erase(BOB);
        assertThat(operations().log().latestAbout(dead.getFirst()))
                .map(LogEntry::operator)
                .contains("");
    }

    @Test
    void erasure_finds_an_operator_whose_login_is_the_address_in_another_case() {
        new Operations(database.store, new Operator("Bob@Mail.example", true, true))
                .control()
                .setPaused(false);
        operations().control().setPaused(false);

        outbox.erase(BOB);

        assertThat(operations().log().latest())
                .filteredOn(entry -> !entry.kind().equals("ERASED"))
                .extracting(LogEntry::operator)
                .startsWith(OPERATOR, "");
    }

    @Test
    void operators_see_the_provider_as_the_dispatcher_does_that_is_worst_off() {
        assertThat(outbox.stats().relay().state()).isEqualTo(RelayState.UNKNOWN);
        UUID dispatcher = UUID.randomUUID();
        report(dispatcher, RelayState.UNREACHABLE);
        database.store.call(
                tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 2.5, 1)));
        Relay unreachable = outbox.stats().relay();
        assertThat(unreachable.state()).isEqualTo(RelayState.UNREACHABLE);
        assertThat(unreachable.lastError()).isEqualTo("535 wrong password");
        assertThat(operations().status().overview(Instant.EPOCH).delivery())
                .isEqualTo(new DeliveryFigures(2.5, 1, List.of()));

        report(dispatcher, RelayState.UNREACHABLE);
        assertThat(outbox.stats().relay()).isEqualTo(unreachable);
        report(dispatcher, RelayState.REJECTING);
        assertThat(outbox.stats().relay().state()).isEqualTo(RelayState.REJECTING);
        assertThat(outbox.stats().relay().since()).isAfter(unreachable.since());

        database.ageReport(dispatcher, Duration.ofSeconds(31));
        assertThat(outbox.stats().relay().state()).isEqualTo(RelayState.REACHABLE);
    }

    private Instant report(UUID dispatcher, RelayState state) {
        return database.store.call(tx -> tx.report(dispatcher, new DispatcherReport(state, "535 wrong password", 0, 0))
                .retryAt());
    }

    @Test
    void dispatchers_hear_when_an_operator_resumes() {
        Instant before = report(UUID.randomUUID(), RelayState.UNREACHABLE);

        operations().control().setPaused(true);
        operations().control().setPaused(false);
        operations().control().setPaused(false);

        assertThat(report(UUID.randomUUID(), RelayState.UNREACHABLE))
                .isNotNull()
                .isNotEqualTo(before);
        assertThat(operations().log().latest())
                .extracting(LogEntry::kind, LogEntry::operator)
                .startsWith(tuple("RETRIED", OPERATOR), tuple("RESUMED", OPERATOR), tuple("PAUSED", OPERATOR));
    }

    @Test
    void an_overview_has_what_was_sent_what_waits_and_what_died_by_its_reason() {
        Stream.of("550 no", "550 no", "554 other").forEach(reply -> dead(welcome(ANN), Reason.REFUSED, reply));
        dead(welcome(ANN), Reason.LOST, "lost");
        UUID slow = commit(welcome(BOB));
        database.passTime(Duration.ofMinutes(10));
        commit(welcome(ANN));
        commit(welcome(ANN));
        outbox.sendDue();
        database.store.bounces().add(List.of(new NewBounce(slow, BounceType.SOFT, "4.2.2", BounceDetails.NONE, true)));
        commit(welcome(ANN));
        commit(welcome(ANN).dueAt(Instant.parse("2999-01-01T00:00:00Z")));

        Overview overview = operations().status().overview(Instant.EPOCH);

        assertThat(overview.stats())
                .usingRecursiveComparison()
                .ignoringFields("oldestDueSeconds")
                .isEqualTo(outbox.stats());
        assertThat(List.of(overview.sent(), overview.waiting(), overview.slowestSeconds() / 300))
                .containsExactly(3, 1, 2);
        assertThat(overview.lastHour().stream().mapToInt(Minute::sent).sum()).isEqualTo(3);
        assertThat(overview.lastHour().stream().mapToInt(Minute::waiting).sum()).isOne();
        assertThat(overview.lastHour())
                .allMatch(minute -> minute.at().toEpochMilli() % 60_000 == 0
                        && !minute.at().isAfter(manage(OperatorRepository::now)));
        assertThat(overview.dead())
                .extracting(DeadGroup::reason, DeadGroup::mails, DeadGroup::reply)
                .containsExactly(tuple(Reason.REFUSED, 3, "550 no"), tuple(Reason.LOST, 1, "lost"));
        assertThat(overview.delivery().recentBounces())
                .extracting(DeliveryFigures.BouncedEmail::recipient)
                .containsExactly(BOB);
    }

    @Test
    void emails_are_found_by_recipient_reference_kind_and_state() {
        UUID sent = commit(welcome(ANN).kind("영수증").reference("order:1"));
        outbox.sendDue();
        UUID lost = dead(welcome(ANN).reference("order:2"), Reason.LOST, "no");
        UUID refused = dead(welcome(BOB).kind("영수증").reference("order:1"), Reason.REFUSED, "no");
        UUID waiting = commit(welcome("an_@mail.example"));
        EmailFilter all = EmailFilter.all();

        assertThat(found(all.recipient("Ann@Mail.example"), ANY_STATE)).containsExactly(lost, sent);
        assertThat(found(all.reference("order:1"), ANY_STATE)).containsExactly(refused, sent);
        assertThat(found(all.kind("영수증"), Set.of(MailState.SENT))).containsExactly(sent);
        assertThat(found(all.kind("영수증").recipient(BOB), ANY_STATE)).containsExactly(refused);
        assertThat(found(all, Set.of(MailState.DEAD))).containsExactly(refused, lost);
        assertThat(found(all.since(status(waiting).enqueuedAt()), ANY_STATE)).containsExactly(waiting);
        assertThat(found(all, Set.of())).isEmpty();
        assertThat(operations()
                        .emails()
                        .countByTab(EmailQuery.ANY.to(List.of("an*")))
                        .values())
                .containsExactly(3, 1, 1, 1);
        assertThat(operations()
                        .emails()
                        .countByTab(EmailQuery.ANY.to(List.of("an_*", "%*")))
                        .values())
                .containsExactly(1, 1, 0, 0);
        assertThatThrownBy(() -> all.recipient("ann")).isInstanceOf(IllegalArgumentException.class);
    }

    /** Reads pages of one email. */
    private List<UUID> found(EmailFilter filter, Set<MailState> states) {
        return Stream.iterate(
                        outbox.search(filter, states, null, 1),
                        Objects::nonNull,
                        page -> page.next() == null ? null : outbox.search(filter, states, page.next(), 1))
                .flatMap(page -> page.items().stream())
                .map(TrackedMail::id)
                .toList();
    }

    @Test
    void a_refused_action_has_a_reason_and_a_bulk_retry_skips_the_same_emails() {
        UUID expired = dead(welcome(ANN).expiresAt(Instant.EPOCH), Reason.REFUSED, "no");
        UUID superseded = dead(welcome(ANN).group("order"), Reason.REFUSED, "no");
        UUID suppressed = dead(welcome(BOB), Reason.NO_SUCH_ADDRESS, "550 5.1.1");
        UUID code = dead(welcome(ANN).kind("code"), Reason.ATTEMPTS, "no");
        UUID later = commit(welcome(ANN).group("order"));
        outbox.sendDue();
        assertThat(Stream.of(expired, superseded, suppressed, later, UUID.randomUUID())
                        .map(outbox::tryRequeue))
                .containsExactly(
                        ActionResult.EXPIRED,
                        ActionResult.SUPERSEDED,
                        ActionResult.SUPPRESSED,
                        ActionResult.WRONG_STATE,
                        ActionResult.NOT_FOUND);
        assertThat(outbox.tryDiscard(later)).isEqualTo(ActionResult.WRONG_STATE);
        assertThat(outbox.suppressions(null, 10).items())
                .extracting(Suppression::address, Suppression::mailId)
                .containsExactly(tuple(BOB, suppressed));

        assertThat(outbox.requeueAll(EmailFilter.all(), null, true))
                .isEqualTo(new BulkResult(
                        4, 1, Map.of(ActionResult.EXPIRED, 1, ActionResult.SUPERSEDED, 1, ActionResult.SUPPRESSED, 1)));
        assertThat(status(code).state()).isEqualTo(MailState.DEAD);
        assertThat(outbox.requeueAll(EmailFilter.all().kind("code"), null, false))
                .isEqualTo(new BulkResult(1, 1, Map.of()));
        assertThat(outbox.requeueAll(EmailFilter.all(), Reason.NO_SUCH_ADDRESS, false))
                .isEqualTo(new BulkResult(1, 1, Map.of()));

        assertThat(outbox.sendDue()).isEqualTo(2);
        assertThat(outbox.suppressions(null, 10).items()).isEmpty();
    }

    @Test
    void a_bulk_action_is_one_entry_in_the_log_and_waits_for_no_application() throws SQLException {
        database.addCopiesOf(dead(welcome(ANN), Reason.GIVEN_UP, "no"), 1_100);

        try (Connection open = begin()) {
            outbox.enqueue(open, welcome(ANN));
            assertThat(new DeadBatches(ANY_DEAD)
                            .requeue(operations(), false, 600)
                            .done())
                    .isEqualTo(600);
            assertThat(new DeadBatches(ANY_DEAD)
                            .discard(operations(), false, Integer.MAX_VALUE)
                            .done())
                    .isEqualTo(501);
            open.commit();
        }

        assertThat(operations().log().latest())
                .extracting(LogEntry::kind, LogEntry::emails)
                .startsWith(tuple("DISCARDED", 501), tuple("REQUEUED", 600));
        assertThat(List.of(outbox.stats().pending(), outbox.stats().dead())).containsExactly(601, 0);
    }

    @Test
    void an_application_enqueues_while_a_bulk_action_holds_its_locks() {
        List<UUID> dead =
                List.of(dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "no"), dead(welcome(ANN), Reason.REFUSED, "no"));

        manage(repository -> {
            repository.requeue(dead.subList(0, 1), UUID.randomUUID(), OPERATOR);
            repository.discardDead(dead.subList(1, 2), UUID.randomUUID(), OPERATOR);
            return assertThat(CompletableFuture.supplyAsync(() -> commit(welcome(ANN))))
                    .succeedsWithin(Duration.ofSeconds(20));
        });
    }
}
