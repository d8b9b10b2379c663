package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.INTEGER;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.Migrator;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.jdbc.QualifiedNames;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.persistence.outbox.postgres.PostgresWriteCheck;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.persistence.studio.JooqTransaction;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what PostgreSQL reads when its statistics describe an idle outbox. */
@Tag("slow")
class QueryPlansTest {

    private static final String ADD_EMAILS = """
            insert into email_outbox (kind, version, reference, group_key, recipient, locale, payload)
            select 'test', 1, gen_random_uuid(), i, 'ann@mail.example', 'en', '{}' from generate_series(1, 2000) i""";

    private static final String ADD_HOURLY_BOOKINGS = """
            with ann as (
                insert into member (id, email, name, locale, time_zone)
                values (gen_random_uuid(), 'ann@plans.example', 'Ann', 'en', 'UTC') returning id)
            insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, status,
                                 request, revision, status_fixed_at, created_at)
            select gen_random_uuid(), '%s', 1, ann.id, '', at, at + '1 h', at + '1 h', 'CONFIRMED', 0, 0, now(), now()
            from ann, generate_series(timestamptz '2040-01-01Z', '2040-05-01Z', '1 h') at""";

    private static final MailRules RULES = new MailRules(Duration.ofMinutes(1), 3, Duration.ofMinutes(1));

    private final Sql database = Sql.sampleDatabase();
    private final HikariDataSource pool = TestDatabase.pool(database.url(), 1);
    private final OutboxTransactions transactions = new JooqOutboxStore(pool, null);

    @BeforeEach
    void keepStatisticsAsTheyAre() {
        database.execute("alter table email_outbox set (autovacuum_enabled = false)");
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "5, true", "300, true"})
    void plans_made_for_a_small_outbox_also_suit_a_burst(int earlierEmails, boolean analyzed) {
        database.execute("reindex index concurrently email_outbox_due"); // the newest index wins a tie
        database.execute(ADD_EMAILS + " limit " + earlierEmails);
        if (analyzed) {
            database.execute("vacuum analyze");
        }
        for (int poll = 0; poll < 15; poll++) {
            rowsRead(outbox -> outbox.lockDue(20));
            database.execute(ADD_EMAILS + " limit 1");
            rowsRead(QueryPlansTest::claimAndSettle);
        }
        database.execute(ADD_EMAILS);
        database.execute("update email_outbox set bulk = true, group_key = id");
        database.execute(ADD_EMAILS);
        database.execute("insert into email_suppression (recipient, reply) select id, '550' from email_outbox");

        assertThat(rowsRead(outbox -> assertThat(claimAndSettle(outbox)).hasSize(20)))
                .isBetween(20L, 199L);
    }

    private static List<Mail> claimAndSettle(OutboxRepository outbox) {
        UUID lease = UUID.randomUUID();
        List<Mail> emails = outbox.lockDue(20);
        Map<UUID, UUID> leases = emails.stream().collect(Collectors.toMap(Mail::id, email -> lease));
        outbox.save(emails.stream()
                .map(email -> email.with(RULES.onClaim(email, lease)))
                .toList());
        assertThat(outbox.lockAbandoned()).isEmpty();
        assertThat(outbox.lockPublished(leases, 20)).hasSameSizeAs(emails);
        assertThat(outbox.lockLeased(leases.keySet())).isEqualTo(leases);
        SendOutcome sent = new SendOutcome.Delivered(new Reply(250, "OK"), false);
        outbox.save(emails.stream()
                .map(email -> email.with(RULES.onOutcome(email, sent, false)))
                .toList());
        return emails;
    }

    @ParameterizedTest
    @ValueSource(strings = {"bookpost", "Mail ? \"Room\": 100%"})
    void claiming_and_settling_keep_the_prepared_statements_of_a_shared_connection(String schema) {
        Migrator.migrateOutbox(pool, schema);
        PostgresWriteCheck.run(pool, schema);
        database.execute(ADD_EMAILS.replace("email_outbox", QualifiedNames.of(schema, "email_outbox")));
        OutboxTransactions inSchema = new JooqOutboxStore(pool, schema);
        DSLContext application = DSL.using(pool, SQLDialect.POSTGRES);

        for (int batch = 0; batch < 20; batch++) {
            application.fetch("select name from member");
            assertThat(inSchema.call(QueryPlansTest::claimAndSettle)).hasSize(20);
        }

        String uses = "select generic_plans from pg_prepared_statements where statement = 'select name from member'";
        assertThat(application.resultQuery(uses).fetch(0, Integer.class))
                .singleElement(as(INTEGER))
                .isGreaterThan(10);
    }

    @Test
    void settling_does_not_read_other_leases() {
        database.execute(ADD_EMAILS);
        database.execute("vacuum analyze email_outbox");
        database.execute("update email_outbox set lease = id");
        List<UUID> ids = database.column("select id from email_outbox limit 20").stream()
                .map(UUID::fromString)
                .toList();

        assertThat(rowsRead(outbox -> assertThat(outbox.lockLeased(ids)).hasSize(20)))
                .isBetween(20L, 199L);
    }

    @Test
    void the_idle_check_reads_no_scheduled_emails_even_after_many_polls_of_an_empty_table() {
        JooqOutboxStore store = new JooqOutboxStore(pool, null);
        database.execute("vacuum analyze email_outbox");
        for (int poll = 0; poll < 15; poll++) {
            assertThat(store.isIdle()).isTrue();
        }
        database.execute(ADD_EMAILS);
        database.execute("update email_outbox set next_attempt_at = now() + interval '1 day'");
        long before = rowsReadSequentiallyByPool();

        assertThat(store.isIdle()).isTrue();

        assertThat(rowsReadSequentiallyByPool() - before).isZero();
    }

    private long rowsReadSequentiallyByPool() {
        return statisticOfPool("seq_tup_read");
    }

    private long rowsReadByPool() {
        return statisticOfPool("seq_tup_read + idx_tup_fetch");
    }

    private long statisticOfPool(String expression) {
        DSLContext db = DSL.using(pool, SQLDialect.POSTGRES);
        db.fetch("select pg_stat_force_next_flush()");
        return db.fetchSingle("select " + expression + " from pg_stat_user_tables where relname = 'email_outbox'")
                .get(0, Long.class);
    }

    @Test
    void the_idle_check_keeps_the_settings_of_a_pool_without_autocommit() {
        try (HikariDataSource manual = new HikariDataSource()) {
            manual.setJdbcUrl(database.url());
            manual.setMaximumPoolSize(1);
            manual.setAutoCommit(false);
            manual.setConnectionInitSql("set search_path = public, shop"); // the pool does not commit it

            assertThat(new JooqOutboxStore(manual, null).isIdle()).isTrue();

            assertThat(DSL.using(manual, SQLDialect.POSTGRES).fetchValue("show search_path"))
                    .isEqualTo("public, shop");
        }
    }

    @Test
    void the_idle_check_reads_nothing_in_a_serializable_session() {
        DSL.using(pool, SQLDialect.POSTGRES).execute("set default_transaction_isolation = serializable");

        assertThat(new JooqOutboxStore(pool, null).isIdle()).isFalse();
    }

    @Test
    void statistics_after_an_idle_period_do_not_scan_the_table_for_each_email() {
        Transactions service = new Database(pool, null).transactions(() -> {});
        database.execute("vacuum analyze");
        for (int poll = 0; poll < 15; poll++) {
            service.run(tx -> tx.emails().stats());
        }
        database.execute(ADD_EMAILS);

        service.run(tx -> {
            DSLContext db = ((JooqTransaction) tx).db();
            long before = rowsReadSoFar(db);
            assertThat(tx.emails().stats().due()).isEqualTo(2_000);
            assertThat(rowsReadSoFar(db) - before).isBetween(2_000L, 29_999L);
        });
    }

    @ParameterizedTest(name = "in the service: {0}")
    @ValueSource(booleans = {false, true})
    void operators_read_only_the_selected_emails_after_an_idle_period(boolean inService) {
        Transactions service = new Database(pool, null).transactions(() -> {});
        JooqOutboxStore library = new JooqOutboxStore(pool, null);

        assertFindsByIndexAfterIdlePeriod(ids -> {
            Function<OperatorRepository, Page<?>> search =
                    emails -> emails.search(EmailQuery.ANY.among(ids), new Page.Request(null, ids.size()));
            Page<?> found = inService ? service.call(tx -> search.apply(tx.emails())) : library.manage(search);
            return found.items().size();
        });
    }

    @ParameterizedTest(name = "from the command line: {0}")
    @ValueSource(booleans = {false, true})
    void bounces_read_only_their_emails_after_an_idle_period(boolean fromCommandLine) {
        BounceRepository bounces =
                fromCommandLine ? new Database(pool, null).bounces() : new JooqOutboxStore(pool, null).bounces();

        assertFindsByIndexAfterIdlePeriod(ids -> bounces.find(ids).size());
    }

    private void assertFindsByIndexAfterIdlePeriod(ToIntFunction<List<UUID>> countFound) {
        database.execute(ADD_EMAILS + " limit 20");
        database.execute("vacuum analyze");
        List<UUID> ids = database.column("select id from email_outbox").stream()
                .map(UUID::fromString)
                .toList();
        for (int request = 0; request < 15; request++) {
            assertThat(countFound.applyAsInt(ids)).isEqualTo(20);
        }
        database.execute(ADD_EMAILS);
        long before = rowsReadByPool();

        assertThat(countFound.applyAsInt(ids)).isEqualTo(20);

        assertThat(rowsReadByPool() - before).isBetween(20L, 199L);
    }

    @Test
    void looking_for_a_free_seat_uses_a_cached_plan_that_skips_other_times() {
        UUID room = UUID.fromString(database.value("select id from resource order by position limit 1"));
        database.execute(ADD_HOURLY_BOOKINGS.formatted(room));
        database.execute("analyze");
        Slot twoHours = Slot.of(Instant.parse("2040-02-01T00:00:00Z"), Duration.ofHours(2));

        new Database(pool, null).transactions(() -> {}).run(tx -> {
            DSLContext db = ((JooqTransaction) tx).db();
            Resource resource = tx.resources().get(room);
            for (int request = 0; request < 15; request++) {
                long before = rowsReadSoFar(db);
                assertThat(tx.bookings().occupancy(resource, twoHours).taken()).hasSize(2);
                assertThat(rowsReadSoFar(db) - before).isBetween(2L, 49L);
            }
            assertThat(db.fetchValues(
                            "select generic_plans > 0 from pg_prepared_statements where statement ~ 'tstzrange[(]'"))
                    .isEqualTo(List.of(true));
        });
    }

    private static long rowsReadSoFar(DSLContext db) {
        return db.fetchSingle("select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables")
                .get(0, Long.class);
    }

    private long rowsRead(Consumer<OutboxRepository> work) {
        return transactions.call(outbox -> {
            DSLContext db = ((JooqOutboxRepository) outbox).db();
            long before = rowsReadSoFar(db);
            work.accept(outbox);
            return rowsReadSoFar(db) - before;
        });
    }

    @Test
    void the_bookings_of_a_week_are_read_without_the_other_members() {
        UUID room = UUID.fromString(database.value("select id from resource order by position limit 1"));
        database.execute(ADD_HOURLY_BOOKINGS.formatted(room));
        database.execute("""
                insert into member (id, email, name, locale, time_zone)
                select md5(i::text)::uuid, i || '@plans.example', 'Member', 'en', 'UTC' from generate_series(0, 2999) i""");
        database.execute(
                "update booking set member_id = md5((extract(epoch from starts_at)::bigint / 3600 % 3000)::text)::uuid");
        database.execute("vacuum analyze");
        Filter week = new Filter(
                null, room, null, Instant.parse("2040-04-24T00:00:00Z"), Instant.parse("2040-05-01T00:00:00Z"));

        new Database(pool, null).transactions(() -> {}).run(tx -> {
            DSLContext db = ((JooqTransaction) tx).db();
            for (int request = 0; request < 15; request++) {
                long before = rowsReadSoFar(db);
                assertThat(tx.bookings().withMembers(week)).hasSize(168);
                assertThat(rowsReadSoFar(db) - before).isBetween(168L, 499L);
            }
        });
    }
}
