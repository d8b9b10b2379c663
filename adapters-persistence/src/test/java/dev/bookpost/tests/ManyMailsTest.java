package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.persistence.outbox.postgres.JooqOperatorRepository;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jooq.DSLContext;
import org.jooq.ExecuteListener;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What staff look at stays quick, however many mails are dead, finished or due next year. Usually 30,000 of each; more by
 * {@code -Dmails=1000000}, which also prints how long each look takes.
 */
@Tag("slow")
@Tag("load")
class ManyMailsTest {

    private static final int MAILS = Integer.getInteger("mails", 30_000);
    private static final Page.Request PAGE = new Page.Request(null, 50);

    @Test
    void no_look_at_the_mails_reads_them_all() {
        try (HikariDataSource pool = TestDatabase.pool(TestDatabase.createOutbox("many"))) {
            DSLContext db = DSL.using(pool, SQLDialect.POSTGRES);
            add(db, "now() + interval '1 year'", null);
            add(db, "now()", "REFUSED");
            db.execute("""
                    insert into email_history (id, seq, kind, reference, recipient, locale, enqueued_at, due_at,
                                               finished_at, attempt_count, uncertain, state, log)
                    select gen_random_uuid(), 10000000 + i, 'booking-confirmed', gen_random_uuid(), i || '@mail.example',
                           'en', at, at, at, 0, false, 'SENT', '[]'
                    from generate_series(1, ?) i, lateral (select now() - i * interval '1 s' as at) time""", MAILS);
            db.execute("vacuum analyze");

            List<String> statements = new ArrayList<>();
            OperatorRepository desk = new JooqOperatorRepository(DSL.using(db.configuration().derive(ExecuteListener.onRenderEnd(
                    statement -> statements.add(DSL.using(SQLDialect.POSTGRES).renderInlined(statement.query()))))));
            looks().forEach((name, look) -> {
                look.accept(desk); // connections and code are warm then
                long begin = System.nanoTime();
                look.accept(desk);
                System.out.printf("%s: %d ms%n", name, Duration.ofNanos(System.nanoTime() - begin).toMillis());
            });

            assertThat(statements).hasSizeGreaterThan(10).allSatisfy(statement -> assertThat(plan(db, statement))
                            .doesNotContainPattern("Seq Scan on email_(outbox|history)[^\n]*\n[^\n]*Filter"));
        }
    }

    /** As for disks of today; PostgreSQL expects others, and then reads small tables as a whole. */
    private static String plan(DSLContext db, String statement) {
        return db.transactionResult(tx -> {
            tx.dsl().execute("set local random_page_cost = 1.1");
            return tx.dsl().fetch("explain " + statement).format(1_000);
        });
    }

    private static Map<String, Consumer<OperatorRepository>> looks() {
        Instant yesterday = Instant.now().minus(1, ChronoUnit.DAYS);
        Set<MailState> dead = Set.of(MailState.DEAD);
        EmailQuery any = EmailQuery.ANY;
        EmailQuery to = any.to(List.of("77")).enqueuedSince(yesterday);
        EmailQuery never = any.ofKind("booking-reminder");
        Map<String, Consumer<OperatorRepository>> looks = new LinkedHashMap<>();
        looks.put("overview", desk -> desk.overview(yesterday));
        looks.put("statistics", OperatorRepository::stats);
        looks.put("newest", desk -> desk.search(any, PAGE));
        looks.put("dead", desk -> desk.search(any.in(dead), PAGE));
        looks.put("by recipient", desk -> desk.search(to, PAGE));
        looks.put("none", desk -> desk.search(never.in(dead), PAGE));
        looks.put("number of all", desk -> desk.count(any, Overview.MOST_COUNTED));
        looks.put("number of none", desk -> desk.count(never.in(dead), Overview.MOST_COUNTED));
        looks.put("what sending again would do", desk -> desk.findDead(
                new DeadFilter(any.withReason(Reason.REFUSED), null), 0, Overview.MOST_COUNTED));
        return looks;
    }

    /** @param reason why they are dead; null: they are not */
    private static void add(DSLContext db, String due, String reason) {
        db.execute("""
                insert into email_outbox (kind, version, reference, group_key, recipient, locale, payload, due_at,
                                          next_attempt_at, dead, reason, log)
                select 'booking-confirmed', 1, id, id, i || '@mail.example', 'en', '{}', %1$s, %1$s, reason is not null,
                       reason, '[{"text": "550 5.7.1 no"}]'
                from (select i, gen_random_uuid() as id, cast(? as text) as reason from generate_series(1, ?) i) mail"""
                .formatted(due), reason, MAILS);
    }
}
