package dev.bookpost.tests.store;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.schema.PrefixedMigrations;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.persistence.outbox.mysql.MysqlOutboxStore;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.jdbc.Jdbc;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jooq.tools.jdbc.JDBCUtils;
import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;

/** An outbox in a new database of any kind, and what tests must do behind its back. */
public final class StoreUnderTest implements AutoCloseable {

    static {
        DSL.using(SQLDialect.DEFAULT).render(DSL.one()); // unshaded, jOOQ must not load beside an outbox's start
    }

    public final String url;
    public final HikariDataSource pool;
    public final OutboxStore store;
    final boolean isPostgres;

    public StoreUnderTest(String url) {
        this(Jdbc.pool(url, 10));
    }

    private StoreUnderTest(HikariDataSource pool) {
        this.pool = pool;
        url = pool.getJdbcUrl();
        MailOutbox.builder(pool).build().close();
        isPostgres = dialect(pool) == SQLDialect.POSTGRES;
        store = reopen();
    }

    /** Returns a store that remembers nothing, as in a new process. */
    public OutboxStore reopen() {
        return isPostgres ? new JooqOutboxStore(pool, "bookpost") : mysqlStore(pool, dialect(pool));
    }

    /** Looks the dialect up by its name, because the packaged library has its own copy of jOOQ. */
    static MysqlOutboxStore mysqlStore(DataSource source, SQLDialect dialect) {
        Constructor<?> constructor = Stream.of(MysqlOutboxStore.class.getConstructors())
                .filter(each -> each.getParameterCount() == 4)
                .findAny()
                .orElseThrow();
        Object own = ReflectionTestUtils.getField(constructor.getParameterTypes()[1], dialect.name());
        String name = DSL.using(source, dialect).fetchValue(DSL.currentSchema());
        return (MysqlOutboxStore) BeanUtils.instantiateClass(constructor, source, own, name, "bookpost_");
    }

    private static SQLDialect dialect(HikariDataSource database) {
        // Only MariaDB reads this comment, whichever driver connects to it.
        boolean isMariaDb = Jdbc.query(database, "select 1 /*M! + 1 */").equals(List.of("2"));
        return isMariaDb ? SQLDialect.MARIADB : JDBCUtils.dialect(database.getJdbcUrl());
    }

    /** Opens the same database with connections that fail instead of waiting for a lock. */
    public StoreUnderTest withLockTimeout() {
        HikariDataSource impatient = Jdbc.pool(url, 10);
        impatient.setConnectionInitSql(
                isPostgres
                        ? "set lock_timeout = '1s'; set idle_in_transaction_session_timeout = 0"
                        // With this default of newer MariaDB versions, an UPDATE waits for every locked row that it
                        // reads.
                        : "set innodb_lock_wait_timeout = 1 /*M!101108 , innodb_snapshot_isolation = on */");
        return new StoreUnderTest(impatient);
    }

    /** Adds emails that are due next year. The count is in whole thousands. */
    void addScheduled(int count) {
        if (isPostgres) {
            Jdbc.query(pool, """
                    insert into bookpost.email_outbox (kind, version, reference, recipient, locale, payload, due_at,
                        next_attempt_at)
                    select 'idle', 1, gen_random_uuid(), 'idle@mail.example', 'en', '{}', now() + '1 year', now() + '1 year'
                    from generate_series(1, %d)""".formatted(count));
        } else {
            IdleEmails.insert(pool, "PENDING", count);
        }
    }

    /** Adds due emails to a group. */
    public void addGroup(String group, int count) {
        String numbers = """
                with recursive few (n) as (select 0 union all select n + 1 from few where n < 249),
                numbers (n) as (select 250 * a.n + b.n + 1 from few a, few b)
                """;
        String insert = isPostgres ? """
                insert into bookpost.email_outbox (kind, version, group_key, recipient, payload, reference, locale)
                %s select n, 1, '%s', 'ann@mail.example', '{}', gen_random_uuid(), 'en'
                """ : """
                insert into bookpost_email (kind, version, group_key, recipient, payload, reference, id, tracking_id,
                    bulk, payload_bytes, enqueued_at, due_at, next_attempt_at, state, log)
                %s select n, 1, '%s', 'ann@mail.example', '{}', uuid(), uuid(), uuid(), false, 2, 0, 0, 0, 'PENDING', '[]'
                """;
        Jdbc.query(pool, insert.formatted(numbers, group) + "from numbers where n <= " + count + " order by n");
    }

    public void markAsRolledBack(String recipient) {
        String table = isPostgres ? "bookpost.email_outbox" : "bookpost_email";
        Jdbc.query(pool, "update " + table + " set rolled_back_at = due_at where recipient = '" + recipient + "'");
    }

    /** Marks every queued email with an origin. */
    public void setOrigin(Origin origin) {
        String table = isPostgres ? "bookpost.email_outbox" : "bookpost_email";
        Jdbc.query(pool, "update " + table + " set origin = '" + origin.id() + "'");
    }

    public Origin originOf(UUID id) {
        String table = isPostgres ? "bookpost.email_outbox" : "bookpost_email";
        return new Origin(Jdbc.query(pool, "select origin from " + table + " where id = '" + id + "'")
                .getFirst());
    }

    /** Gives every queued email a distant expiry. */
    public void expireNextYear() {
        String update = isPostgres
                ? "bookpost.email_outbox set expires_at = now() + '1 year' where not dead"
                : "bookpost_email set expires_at = (unix_timestamp() + 365 * 86400) * 1000000 where lane = 'URGENT'";
        Jdbc.query(pool, "update " + update + " and expires_at is null");
    }

    /** Makes every email dead. */
    public void giveUpAll() {
        String update = isPostgres ? "bookpost.email_outbox set dead = true" : "bookpost_email set state = 'DEAD'";
        Jdbc.query(pool, "update " + update + ", reason = 'GIVEN_UP'");
    }

    /**
     * Returns a counter of what this transaction's connection has read. PostgreSQL counts pages, because its count of rows
     * omits the index entries that a scan rejects. MariaDB counts those separately, and MySQL not at all.
     */
    public long reads(Object transaction) {
        Object step = ReflectionTestUtils.getField(transaction, "db"); // it may be of the packaged jOOQ
        for (String method : List.of("configuration", "connectionProvider", "acquire")) {
            step = ReflectionTestUtils.invokeMethod(step, method);
        }
        return DSL
                .using((Connection) step, SQLDialect.DEFAULT)
                .fetch(
                        isPostgres
                                ? "select relname, pg_stat_get_xact_blocks_fetched(oid) from pg_class where relname like 'email%'"
                                : "show session status where variable_name rlike '^Handler_(read|icp_attempts)'")
                .stream()
                .mapToLong(row -> row.get(1, Long.class))
                .sum();
    }

    /** Does at once what the database does in the background after many writes. */
    public void vacuum() {
        Jdbc.query(
                pool,
                isPostgres
                        ? "vacuum analyze bookpost.email_outbox, bookpost.email_history"
                        : "analyze table bookpost_email");
    }

    /** Removes all emails, and unlike {@link #empty} leaves no deleted rows for later queries to step over. */
    void truncateEmails() {
        Jdbc.query(pool, "truncate table " + (isPostgres ? "bookpost.email_outbox" : "bookpost_email"));
    }

    /**
     * Frees the pages of deleted bounces. With two rows left in a table that had 100,000, PostgreSQL scans all its pages for each lookup,
     * once autovacuum has analyzed it.
     */
    public void truncateBounces() {
        Jdbc.query(pool, "truncate table " + (isPostgres ? "bookpost.email_bounce" : "bookpost_bounce"));
    }

    public void empty() {
        List<String> tables = isPostgres
                ? List.of(
                        ".email_outbox",
                        ".email_history",
                        ".email_dedup",
                        ".email_suppression",
                        ".email_bounce",
                        ".email_capture",
                        ".email_tally",
                        ".email_kept",
                        ".email_copy",
                        ".outbox_dispatcher",
                        ".outbox_provider",
                        ".outbox_origin",
                        ".outbox_event",
                        ".outbox_act",
                        ".outbox_alert")
                : List.of(
                        "_email",
                        "_content",
                        "_dedup",
                        "_suppression",
                        "_bounce",
                        "_capture",
                        "_tally",
                        "_kept",
                        "_copy",
                        "_dispatcher",
                        "_alert",
                        "_act",
                        "_delivery",
                        "_origin",
                        "_event",
                        "_provider");
        tables.forEach(table -> Jdbc.query(pool, "delete from bookpost" + table));
        StoreActions.setPaused(store, false);
    }

    public void passTime(Duration time) {
        if (isPostgres) {
            String earlier = " - interval '" + time + "'";
            Jdbc.query(
                    pool,
                    "update bookpost.email_outbox set next_attempt_at = next_attempt_at" + earlier + ", due_at = due_at"
                            + earlier + ", waiting_since = waiting_since" + earlier
                            + ", rolled_back_at = rolled_back_at" + earlier);
            Jdbc.query(
                    pool,
                    "update bookpost.email_history set finished_at = finished_at" + earlier + ", due_at = due_at"
                            + earlier);
            Jdbc.query(pool, "update bookpost.outbox_act set at = at" + earlier);
            Jdbc.query(pool, "update bookpost.email_bounce set received_at = received_at" + earlier);
        } else {
            String earlier = " - " + TimeUnit.MICROSECONDS.convert(time);
            Jdbc.query(
                    pool,
                    "update bookpost_email set next_attempt_at = next_attempt_at" + earlier + ", due_at = due_at"
                            + earlier + ", waiting_since = waiting_since" + earlier
                            + ", rolled_back_at = rolled_back_at" + earlier);
            Jdbc.query(pool, "update bookpost_act set acted_at = acted_at" + earlier);
            Jdbc.query(pool, "update bookpost_bounce set received_at = received_at" + earlier);
        }
    }

    /** Also moves the times of the alerts and reports. */
    public void passTimeWithAlerts(Duration time) {
        passTime(time);
        Map<String, Long> times = new HashMap<>(store.alerts().values());
        times.values().removeIf(value -> value < 1_000_000); // counts, and times that are not set
        times.replaceAll((name, micros) -> micros - TimeUnit.MICROSECONDS.convert(time));
        store.alerts().setValues(times);
    }

    /** Moves one time of every unfinished email into the past, and leaves the others in step with its log. */
    public void backdate(String column, Duration time) {
        String table = isPostgres ? "bookpost.email_outbox" : "bookpost_email";
        String amount = isPostgres ? "interval '" + time + "'" : String.valueOf(TimeUnit.MICROSECONDS.convert(time));
        Jdbc.query(pool, "update " + table + " set " + column + " = " + column + " - " + amount);
    }

    /** Lets an email sleep an hour longer if it is held at this moment, and returns whether it is. */
    public boolean prolongHold(UUID id) {
        String later = isPostgres
                ? "bookpost.email_outbox set next_attempt_at = next_attempt_at + interval '1 hour'"
                : "bookpost_email set next_attempt_at = next_attempt_at + " + TimeUnit.HOURS.toMicros(1);
        String sql = "update " + later + " where id = '" + id + "' and state = 'PENDING' and wait_party >= 0";
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql) == 1;
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    /** Makes one held email due. */
    public void wake(UUID id) {
        String table = isPostgres ? "bookpost.email_outbox" : "bookpost_email";
        Jdbc.query(pool, "update " + table + " set next_attempt_at = due_at, wait_party = -1 where id = '" + id + "'");
    }

    /** Adds up to 10,000 sent emails. The SQL of the recipient may use {@code n}, which counts from zero. */
    public void addHistory(int emails, String recipient) {
        String postgres = """
                insert into bookpost.email_history (id, seq, kind, reference, recipient, locale, enqueued_at, due_at,
                                                    attempt_count, uncertain, state, log)
                select gen_random_uuid(), nextval(pg_get_serial_sequence('bookpost.email_outbox', 'seq')), 'email',
                       gen_random_uuid(), %s, 'en', now(), now(), 0, false, 'SENT', '[]' from %s where n < %d""";
        String others = """
                insert into bookpost_email (id, kind, version, reference, recipient, bulk, payload_bytes, tracking_id,
                                            enqueued_at, due_at, state, next_attempt_at, log)
                select concat(substr(id, 1, 24), 100000000000 + n), kind, version, reference, %s, bulk, 0, tracking_id,
                       enqueued_at, due_at, state, next_attempt_at, log
                from (select * from bookpost_email order by seq desc limit 1) latest, %s where n < %d""";
        Jdbc.query(pool, (isPostgres ? postgres : others).formatted(recipient, numbers(), emails));
    }

    /** Adds up to 10,000 copies of a dead email. */
    public void addCopiesOf(UUID dead, int copies) {
        String postgres = """
                insert into bookpost.email_outbox (kind, version, reference, recipient, locale, payload, dead, reason, log)
                select kind, version, reference, recipient, locale, payload, dead, reason, log
                from bookpost.email_outbox, %s where id = '%s' and n < %d""";
        String others = """
                insert into bookpost_email (id, kind, version, reference, recipient, bulk, payload, payload_bytes, tracking_id,
                    enqueued_at, due_at, state, reason, next_attempt_at, log)
                select concat(substr(id, 1, 24), 100000000000 + n), kind, version, reference, recipient, bulk, payload, payload_bytes,
                    tracking_id, enqueued_at, due_at, state, reason, next_attempt_at, log
                from bookpost_email, %s where id = '%s' and n < %d""";
        Jdbc.query(pool, (isPostgres ? postgres : others).formatted(numbers(), dead, copies));
    }

    /** Adds 10,000 emails from last week, each with its own recipient and reference. Takes a number that differs for each call. */
    public void addOld(int batch, MailState state) {
        String postgres = state == MailState.SENT
                ? """
                insert into bookpost.email_history (id, seq, attempt_count, uncertain, state, log, finished_at, COMMON)
                select gen_random_uuid(), nextval(pg_get_serial_sequence('bookpost.email_outbox', 'seq')), 0, false, 'SENT', '[]',
                    now() - interval '7 days',"""
                : """
                insert into bookpost.email_outbox (version, payload, dead, reason, COMMON) select 1, '{}', %s,
                """.formatted(state == MailState.DEAD ? "true, 'GIVEN_UP'" : "false, null");
        postgres = postgres.replace("COMMON", "kind, reference, recipient, locale, enqueued_at, due_at")
                + " 'old', gen_random_uuid(), RECIPIENT, 'en', now() - interval '7 days', now() - interval '7 days'";
        String others = """
                insert into bookpost_email (id, kind, version, reference, recipient, bulk, payload, payload_bytes, tracking_id,
                    enqueued_at, due_at, next_attempt_at, state, reason, log)
                select concat('00000000-0000-7000-8000-', %d + n), 'old', 1, uuid(), RECIPIENT, false, '{}', 2, uuid(),
                    WEEK_AGO, WEEK_AGO, WEEK_AGO, '%s', %s, '[]'""".formatted(
                        100_000_000_000L + 10_000L * batch, state, state == MailState.DEAD ? "'GIVEN_UP'" : "null")
                .replace("WEEK_AGO", "(unix_timestamp() - 7 * 86400) * 1000000");
        String recipient = "concat('old" + batch + "-', n, '@mail.example')";
        Jdbc.query(pool, (isPostgres ? postgres : others).replace("RECIPIENT", recipient) + " from " + numbers());
    }

    /** Adds 10,000 complaints about emails whose history is gone. */
    public void addComplaints() {
        String insert = isPostgres
                ? "bookpost.email_bounce (email_id, type) select gen_random_uuid(), 'COMPLAINT'"
                : "bookpost_bounce (email_id, type, received_at) select uuid(), 'COMPLAINT', unix_timestamp() * 1000000";
        Jdbc.query(pool, "insert into " + insert + " from " + numbers());
    }

    private static String numbers() {
        String digit = IntStream.range(0, 10)
                .mapToObj(value -> "select " + value + " as d")
                .collect(Collectors.joining(" union all ", "(", ")"));
        return "(select a.d + 10 * b.d + 100 * c.d + 1000 * e.d as n from X a, X b, X c, X e) numbers"
                .replace("X", digit);
    }

    /** Whether any transaction is waiting for a row that another has locked. */
    public boolean hasLockWait() {
        String query = switch (dialect(pool)) {
            case POSTGRES ->
                "select 1 from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()";
            case H2 -> "select 1 from information_schema.sessions where blocker_id is not null";
            default -> "show global status where variable_name = 'Innodb_row_lock_current_waits' and value > 0";
        };
        return !Jdbc.query(pool, query).isEmpty();
    }

    public void ageReport(UUID dispatcher, Duration age) {
        String update = isPostgres
                ? "bookpost.outbox_dispatcher set seen_at = seen_at - interval '" + age + "'"
                : "bookpost_dispatcher set seen_at = seen_at - " + TimeUnit.MICROSECONDS.convert(age);
        Jdbc.query(pool, "update " + update + " where id = '" + dispatcher + "'");
    }

    /** Counts the reports of dispatchers, and then of providers, that will still count after that time. */
    List<Long> reportsThatLast(Duration time) {
        Instant end = Instant.now().plus(time);
        String limit = isPostgres ? "'" + end + "'" : String.valueOf(end.toEpochMilli() * 1_000);
        return Stream.of("dispatcher", "provider")
                .map(table -> Jdbc.count(
                        pool, (isPostgres ? "bookpost.outbox_" : "bookpost_") + table + " where seen_at > " + limit))
                .toList();
    }

    public long emailsTo(String recipient) {
        String table = isPostgres ? "bookpost.email" : "bookpost_email";
        return Jdbc.query(pool, "select recipient from " + table).stream()
                .filter(recipient::equals)
                .count();
    }

    /** Returns every value in the outbox's tables as text. */
    public String dump() {
        List<String> tables = isPostgres
                ? Jdbc.query(pool, "select 'bookpost.' || tablename from pg_tables where schemaname = 'bookpost'")
                : PrefixedMigrations.tableNames("bookpost_");
        return tables.stream()
                .flatMap(table -> DSL.using(pool, SQLDialect.DEFAULT).fetch("select * from " + table).stream())
                .flatMap(row -> Stream.of(row.intoArray()))
                .map(value -> value instanceof byte[] bytes
                        ? new String(bytes, StandardCharsets.UTF_8)
                        : String.valueOf(value))
                .collect(Collectors.joining(" "));
    }

    /** Takes "kept" or "copy". */
    public String resendTable(String name) {
        return (isPostgres ? "bookpost.email_" : "bookpost_") + name;
    }

    /** Records a bounce for every sent email. */
    public void bounceAllSent() {
        String columns = " (email_id, type, status, received_at) select id, 'SOFT', '5.7.26', ";
        Jdbc.query(
                pool,
                "insert into "
                        + (isPostgres
                                ? "bookpost.email_bounce" + columns + "finished_at"
                                : "bookpost_bounce" + columns + "next_attempt_at")
                        + " from " + historyTable() + " where state = 'SENT'");
    }

    /** Gives every sent email that has none the kept contents of this one. */
    public void keepAllLike(UUID kept) {
        String columns = "k.version, k.bulk, k.kept_at, k.period_millis, k.keep_until, k.payload"
                + (isPostgres ? ", k.from_application" : "");
        Jdbc.query(pool, """
        insert into %1$s (email_id, %3$s) select e.id, %4$s from %2$s e, %1$s k
        where k.email_id = '%5$s' and e.state = 'SENT' and not exists (select 1 from %1$s other where other.email_id = e.id)""".formatted(resendTable("kept"), historyTable(), columns.replace("k.", ""), columns, kept));
        Jdbc.query(pool, (isPostgres ? "vacuum analyze " : "analyze table ") + resendTable("kept"));
    }

    public String historyTable() {
        return isPostgres ? "bookpost.email_history" : "bookpost_email";
    }

    /** Moves the times of the kept contents and of the links to copies into the past. */
    public void ageKept(Duration time) {
        String earlier = " - " + (isPostgres ? "interval '" + time + "'" : TimeUnit.MICROSECONDS.convert(time));
        Jdbc.query(
                pool,
                "update " + resendTable("kept") + " set kept_at = kept_at" + earlier + ", keep_until = keep_until"
                        + earlier + ", expires_at = expires_at" + earlier);
        Jdbc.query(pool, "update " + resendTable("copy") + " set copied_at = copied_at" + earlier);
    }

    public String captureTable() {
        return isPostgres ? "bookpost.email_capture" : "bookpost_capture";
    }

    /** Counts the copies of contents that are stored apart from their emails. */
    public long contents() {
        return Jdbc.count(pool, isPostgres ? "bookpost.email_content" : "bookpost_content");
    }

    long keys() {
        return Jdbc.count(pool, isPostgres ? "bookpost.email_dedup" : "bookpost_dedup");
    }

    List<String> mailboxErrors() {
        return DSL.using(pool, SQLDialect.DEFAULT)
                .fetch(
                        isPostgres
                                ? "select convert_to(error, 'UTF8') from bookpost.outbox_mailbox_failure"
                                : "select last_error from bookpost_mailbox_failure")
                .map(row -> new String(row.get(0, byte[].class), StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        pool.close();
    }

    public long events() {
        return Jdbc.count(pool, eventTable());
    }

    /** Moves the times of the stored events into the past. */
    public void ageEvents(Duration time) {
        String earlier = " - " + (isPostgres ? "interval '" + time + "'" : TimeUnit.MICROSECONDS.convert(time));
        Jdbc.query(
                pool,
                "update " + eventTable() + " set free_at = free_at" + earlier + ", failing_since = failing_since"
                        + earlier);
    }

    private String eventTable() {
        return isPostgres ? "bookpost.outbox_event" : "bookpost_event";
    }
}
