package dev.bookpost.bench;

import dev.bookpost.application.outbox.dispatch.ClaimEmailsUseCase;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Dispatcher;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.application.outbox.origins.OriginClaims;
import dev.bookpost.application.outbox.routing.ProviderAssignments;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ValidatedEmails;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.smtp.outbox.payload.Payloads;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Single steps of the outbox, measured inside this JVM. */
@NullMarked
final class OutboxBench {

    private static final MailRules RULES = new MailRules(Duration.ofMinutes(1), 3, Duration.ofMinutes(1));
    private static final DispatchObserver NO_OBSERVER = new DispatchObserver() {};
    private static final String ADD_FINISHED = """
            insert into email_history (id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
                                       attempt_count, uncertain, state, log)
            select id, 0, 'booking-confirmed', id, id, 'minji@mail.example', 'ko', now(), now(), 0, false, 'SENT', '[]'
            from (select gen_random_uuid() as id from generate_series(1, ?)) as mail""";
    private static final String PLAIN_INSERT = """
            insert into bookpost.email_outbox (kind, version, reference, recipient, locale, payload)
            values ('email', 2, gen_random_uuid(), ?, 'en', ?::jsonb)""";

    private OutboxBench() {}

    static void latency(BenchRun run) throws IOException, InterruptedException {
        try (Installation site = new Installation(run);
                Dispatcher dispatcher = new Dispatcher(
                        new JooqOutboxStore(site.pool, null),
                        RULES,
                        null,
                        DispatcherSettings.DEFAULT,
                        NO_OBSERVER,
                        Providers.unnamed(site.bookingGateway()),
                        () -> false,
                        InstantSource.system())) {
            dispatcher.start();
            site.enqueue(run.size(10_000));
            site.sink.await(run.size(10_000));
            List<Double> millis = new ArrayList<>();
            for (int i = 0; i < run.size(500); i++) {
                TimeUnit.MILLISECONDS.sleep(20); // until the dispatcher is idle again
                site.enqueue(1);
                long committedAt = System.nanoTime();
                dispatcher.wakeUp();
                millis.add((site.sink.await(1) - committedAt) / 1e6);
            }
            run.report("Milliseconds from commit until the mail server accepts, when idle", millis);
        }
    }

    static void claims(BenchRun run) throws IOException {
        try (Installation empty = new Installation(run);
                Installation crowded = new Installation(run)) {
            int others = run.size(1_000_000);
            run.progress("adding %,d each of dead, finished and scheduled emails".formatted(others));
            crowded.addLaterAndDeadEmails(others);
            crowded.sql.execute(ADD_FINISHED, others);
            for (Installation site : List.of(empty, crowded)) {
                site.enqueue(200 * DispatcherSettings.DEFAULT.batch());
                site.sql.execute("vacuum analyze");
            }
            run.report(
                    "Time of a claim: among them / without them",
                    Stream.generate(() -> timeClaim(crowded) / timeClaim(empty))
                            .limit(200)
                            .toList());
        }
        claimsBesideOtherOrigin(run);
    }

    /** Claims beside the backlog of a process that is running with other settings. */
    private static void claimsBesideOtherOrigin(BenchRun run) throws IOException {
        try (Installation alone = new Installation(run);
                Installation shared = new Installation(run)) {
            Origin other = setupOf("blog").origin();
            shared.enqueue(run.size(100_000));
            shared.sql.execute("update email_outbox set origin = ?", other.id());
            List<DoubleSupplier> claims = new ArrayList<>();
            for (Installation site : List.of(alone, shared)) {
                site.enqueue(200 * DispatcherSettings.DEFAULT.batch());
                site.sql.execute("vacuum analyze");
                OriginClaims own = new OriginClaims(
                        new JooqOutboxStore(site.pool, null),
                        ClaimSource.QUEUE,
                        () -> setupOf("shop"),
                        false,
                        InstantSource.system());
                own.lookForOthers();
                claims.add(() -> timeClaim(own, own));
            }
            run.report(
                    "Time of a claim: beside due emails of another origin / without them",
                    Stream.generate(() -> claims.getLast().getAsDouble()
                                    / claims.getFirst().getAsDouble())
                            .limit(200)
                            .toList());
        }
    }

    private static SenderSetup setupOf(String application) {
        return new SenderSetup(application, "", new WayOut(WayOut.Kind.UNKNOWN, "bench", "", "", false, false));
    }

    private static double timeClaim(Installation site) {
        return timeClaim(new JooqOutboxStore(site.pool, null), ClaimSource.QUEUE);
    }

    private static double timeClaim(OutboxTransactions store, ClaimSource source) {
        long begin = System.nanoTime();
        new ClaimEmailsUseCase(store, source, RULES, NO_OBSERVER)
                .claimDue(
                        DispatcherSettings.DEFAULT.batch(),
                        Set.of(),
                        new ProviderAssignments(List.of(), null, new HeldEmails()));
        return (System.nanoTime() - begin) / 1e6;
    }

    static void enqueue(BenchRun run) throws IOException, SQLException {
        try (Installation site = new Installation(run);
                MailOutbox outbox = MailOutbox.builder(site.pool)
                        .from(Sample.SENDER.value())
                        .build();
                Connection connection = site.pool.getConnection()) {
            connection.setAutoCommit(false);
            List<Double> ratios = new ArrayList<>();
            for (int round = 0; round <= run.rounds(); round++) {
                ratios.add(compareWithInsert(outbox, connection, run.size(3_000)));
            }
            run.report("Time with commit: library enqueue / plain INSERT", ratios.subList(1, ratios.size()));
        }
    }

    private static double compareWithInsert(MailOutbox outbox, Connection connection, int times) throws SQLException {
        Supplier<OutgoingEmail> email = () -> OutgoingEmail.to("ann@mail.example")
                .subject("Welcome")
                .text("Thanks for signing up. ".repeat(20))
                .reference("user:42");
        String payload =
                Payloads.write(ValidatedEmails.of(email.get()).getFirst().content());
        List<Double> library = new ArrayList<>();
        List<Double> plain = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            long begin = System.nanoTime();
            outbox.enqueue(connection, email.get());
            connection.commit();
            long middle = System.nanoTime();
            try (PreparedStatement insert = connection.prepareStatement(PLAIN_INSERT)) {
                insert.setString(1, "ann@mail.example");
                insert.setString(2, payload);
                insert.executeUpdate();
            }
            connection.commit();
            plain.add((System.nanoTime() - middle) / 1e6);
            library.add((middle - begin) / 1e6);
        }
        return BenchRun.median(library) / BenchRun.median(plain);
    }
}
