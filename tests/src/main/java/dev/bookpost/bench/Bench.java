package dev.bookpost.bench;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.serializer.Serializer;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.Dispatcher;
import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.db.LocalPostgres;
import dev.bookpost.db.Migrations;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.persistence.Database;
import dev.bookpost.smtp.BookpostComposer;
import dev.bookpost.smtp.MailStreams;
import dev.bookpost.smtp.outbox.Composer;
import dev.bookpost.smtp.outbox.Relay;
import dev.bookpost.smtp.outbox.Relay.Security;
import dev.bookpost.smtp.outbox.SmtpMailGateway;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

/**
 * Measures how fast waiting mails leave, beside db-scheduler, which is made for such work too. All take turns with the
 * same PostgreSQL, relay, mail client and number of senders.
 */
public final class Bench {

    private static final DispatcherSettings SETTINGS = DispatcherSettings.DEFAULT;
    private static final MailRules RULES = new MailRules(Duration.ofMinutes(1), 3, Duration.ofMinutes(1));

    private static final String ADD_MAILS = """
            insert into email_outbox
                (kind, version, reference, group_key, recipient, locale, payload, next_attempt_at, dead, reason)
            select 'booking-confirmed', 1, id, id, 'minji@mail.example', 'ko', cast(? as jsonb),
                   now() + cast(? as interval), reason is not null, reason
            from (select gen_random_uuid() as id, cast(? as text) as reason from generate_series(1, ?)) as mail""";
    private static final String ADD_FINISHED = """
            insert into email_history (id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
                                       attempt_count, uncertain, state, log)
            select id, 0, 'booking-confirmed', id, id, 'minji@mail.example', 'ko', now(), now(), 0, false, 'SENT', '[]'
            from (select gen_random_uuid() as id from generate_series(1, ?)) as mail""";
    private static final String CREATE_TASKS = """
            create table scheduled_tasks (
                task_name text, task_instance text, task_data bytea, execution_time timestamptz, picked boolean,
                picked_by text, last_success timestamptz, last_failure timestamptz, consecutive_failures int,
                last_heartbeat timestamptz, version bigint, priority smallint, primary key (task_name, task_instance));
            create index on scheduled_tasks (execution_time);
            create index on scheduled_tasks (last_heartbeat)""";
    private static final String ADD_TASKS = """
            insert into scheduled_tasks (task_name, task_instance, task_data, execution_time, picked, version)
            select 'mail', gen_random_uuid(), ?, now(), false, 1 from generate_series(1, ?)""";

    /** @param add makes so many mails wait in the table */
    private record Contender(String name, String table, IntConsumer add, IntFunction<AutoCloseable> start) {}

    private final HikariDataSource pool = new HikariDataSource();
    private final DSLContext sql = DSL.using(pool, SQLDialect.POSTGRES);
    private final Sink relay = new Sink();
    private final MailGateway gateway = gateway(
            new BookpostComposer(Sample.SENDER, Sample.SENDER.domain(), "https://hangang.example", () -> null));

    private Bench(LocalPostgres server, String database) throws IOException {
        DSL.using(server.dataSource("postgres"), SQLDialect.POSTGRES).createDatabase(database).execute();
        pool.setJdbcUrl(server.url(database));
        Migrations.migrate(pool);
    }

    /** @param arguments {@code --quick}: too little for a verdict, enough to see that all of it runs */
    public static void main(String[] arguments) throws Exception {
        System.setProperty("jakarta.mail.util.StreamProvider", MailStreams.class.getName()); // as the service does
        boolean quick = List.of(arguments).contains("--quick");
        try (LocalPostgres server =
                LocalPostgres.temporary("fsync=on", "synchronous_commit=on", "full_page_writes=on")) {
            Bench bench = new Bench(server, "bench");
            bench.compareRates(quick ? 2_000 : 20_000, quick ? 2 : 5);
            bench.measureLatency(quick ? 100 : 1_000);
            bench.measureClaims(new Bench(server, "crowded"), quick ? 50_000 : 1_000_000);
            bench.pool.close();
        }
    }

    private MailGateway gateway(Composer composer) {
        Relay server = new Relay("localhost", relay.port(), Security.NONE, null, null);
        return new SmtpMailGateway(server, Sample.SENDER, composer, SETTINGS.sendDeadline());
    }

    private void compareRates(int mails, int rounds) throws Exception {
        sql.execute(CREATE_TASKS);
        byte[] task = Serializer.DEFAULT_JAVA_SERIALIZER.serialize(Sample.JSON);
        IntConsumer schedule = number -> sql.execute(ADD_TASKS, task, number);
        MailGateway plain = gateway(Sample::plain);
        List<Contender> contenders = List.of(
                new Contender("Bookpost", "email_outbox", this::enqueue, number -> dispatcher()),
                new Contender("db-scheduler, same mail", "scheduled_tasks", schedule, number -> scheduler(gateway)),
                new Contender("db-scheduler, 1.9 kB of text", "scheduled_tasks", schedule, number -> scheduler(plain)),
                new Contender("same mail, no database", "scheduled_tasks", number -> {}, this::sendAll));
        double[][] rates = new double[rounds + 1][contenders.size()];
        for (double[] round : rates) {
            for (int i = 0; i < round.length; i++) {
                round[i] = drain(contenders.get(i), mails);
            }
        }
        List<double[]> warm = List.of(rates).subList(1, rates.length);
        System.out.printf("%-30s %7s %22s%n", "", "mails/s", "Bookpost's / this one");
        for (int i = 0; i < contenders.size(); i++) {
            int own = i;
            List<Double> ratios = warm.stream().map(round -> round[0] / round[own]).toList();
            System.out.printf("%-30s %7.0f %8.2f (%.2f to %.2f)%n",
                    contenders.get(i).name(), percentile(warm.stream().map(round -> round[own]).toList(), 50),
                    percentile(ratios, 50), percentile(ratios, 0), percentile(ratios, 100));
        }
    }

    /** @return mails per second */
    private double drain(Contender contender, int mails) throws Exception {
        contender.add().accept(mails);
        sql.execute("vacuum analyze " + contender.table());
        sql.execute("checkpoint");
        long begin = System.nanoTime();
        AutoCloseable sending = contender.start().apply(mails);
        relay.await(mails);
        while (sql.fetchExists(DSL.table(contender.table()))) {
            Thread.sleep(1); // the last results are being written
        }
        double rate = mails * 1e9 / (System.nanoTime() - begin);
        sending.close();
        return rate;
    }

    private void enqueue(int mails) {
        sql.execute(ADD_MAILS, Sample.JSON, "0", null, mails);
    }

    private Dispatcher dispatcher() {
        Dispatcher dispatcher = new Dispatcher(
                new Database(pool).outboxTransactions(), gateway, RULES, SETTINGS, new DispatchObserver() {});
        dispatcher.start();
        return dispatcher;
    }

    /** With its fastest strategy, and up to 80 mails in hand: twice as many as Bookpost. */
    private AutoCloseable scheduler(MailGateway anyGateway) {
        Scheduler scheduler = Scheduler.create(pool, Tasks.oneTime("mail", String.class)
                        .execute((task, context) -> anyGateway.send(Sample.mail(task.getData()))))
                .threads(SETTINGS.senders())
                .pollUsingLockAndFetch(4, 20)
                .pollingInterval(SETTINGS.poll())
                .build();
        scheduler.start();
        return scheduler::stop;
    }

    private AutoCloseable sendAll(int mails) {
        ExecutorService senders = Executors.newFixedThreadPool(SETTINGS.senders());
        IntStream.range(0, mails).forEach(i -> senders.execute(() -> gateway.send(Sample.mail(Sample.JSON))));
        return senders;
    }

    private void measureLatency(int mails) throws InterruptedException {
        List<Double> millis = new ArrayList<>();
        try (Dispatcher dispatcher = dispatcher()) {
            for (int i = 0; i < mails; i++) {
                enqueue(1);
                long committedAt = System.nanoTime();
                dispatcher.wakeUp();
                millis.add((relay.await(1) - committedAt) / 1e6);
                Thread.sleep(20); // until the dispatcher is idle again
            }
        }
        System.out.printf("From commit to accepted, when idle: p50 %.1f ms, p99 %.1f ms%n",
                percentile(millis, 50), percentile(millis, 99));
    }

    private void measureClaims(Bench crowded, int others) {
        crowded.sql.execute(ADD_MAILS, "{}", "1 year", null, others);
        crowded.sql.execute(ADD_MAILS, "{}", "0", "REFUSED", others);
        crowded.sql.execute(ADD_FINISHED, others);
        int claims = 200;
        for (Bench bench : List.of(this, crowded)) {
            bench.enqueue(claims * SETTINGS.batch());
            bench.sql.execute("vacuum analyze");
        }
        List<Double> alone = new ArrayList<>();
        List<Double> among = new ArrayList<>();
        for (int i = 0; i < claims; i++) {
            alone.add(claim());
            among.add(crowded.claim());
        }
        crowded.pool.close();
        System.out.printf("A claim takes %.2f ms; among %,d dead, finished and later mails each: %.2f times as long%n",
                percentile(alone, 50), others, percentile(among, 50) / percentile(alone, 50));
    }

    /** As a dispatcher does it. */
    private double claim() {
        UUID lease = UUID.randomUUID();
        long begin = System.nanoTime();
        new Database(pool).outboxTransactions().call(outbox -> {
            List<Mail> mails = outbox.lockDue(SETTINGS.batch());
            outbox.save(mails.stream().map(mail -> mail.with(RULES.onClaim(mail, lease))).toList());
            return null;
        });
        return (System.nanoTime() - begin) / 1e6;
    }

    private static double percentile(List<Double> values, int percent) {
        return values.stream().sorted().toList().get((values.size() - 1) * percent / 100);
    }
}
