package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.outbox.FakeGateway;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds out the options of an outbox from what it does, wherever they are stored. */
final class ObservedOptions {

    private static final int QUEUED = 40;

    private final Sql database;
    private final JdbcMailOutbox outbox;
    private final FakeGateway gateway;
    private final String schema;
    private final List<String> options = new ArrayList<>();

    private ObservedOptions(Sql database, JdbcMailOutbox outbox, FakeGateway gateway) {
        this.database = database;
        this.outbox = outbox;
        this.gateway = gateway;
        schema = database.value("select schemaname from pg_tables where tablename = 'email_outbox'");
    }

    /**
     * The outbox must be empty and not started, and must send through the gateway.
     *
     * @param connections how many concurrent sends to wait for
     */
    static List<String> of(Sql database, JdbcMailOutbox outbox, FakeGateway gateway, int connections)
            throws SQLException {
        ObservedOptions observed = new ObservedOptions(database, outbox, gateway);
        observed.options.add("schema=" + observed.schema);
        observed.observeRetries();
        observed.observeConnections(connections);
        observed.observeRetention();
        return observed.options;
    }

    static UUID enqueue(Sql database, JdbcMailOutbox outbox) throws SQLException {
        try (Connection connection = DriverManager.getConnection(database.url())) {
            connection.setAutoCommit(false);
            UUID id = outbox.enqueue(
                    connection,
                    OutgoingEmail.to("ann@mail.example").subject("Welcome").text("Hello"));
            connection.commit();
            return id;
        }
    }

    private void observeRetries() throws SQLException {
        gateway.answerWith(email -> new SendOutcome.Rejected(new Reply(450, "450 4.2.0 later"), null, true, false));
        UUID id = enqueue(database, outbox);
        // Measures each delay in the transaction that sets it, however long after the attempt that is.
        database.execute("""
                create table public.last_delay as select 0 as seconds;
                create function public.note_delay() returns trigger language plpgsql as $$
                begin
                    update public.last_delay set seconds = extract(epoch from new.next_attempt_at - now());
                    return null;
                end $$;
                create trigger note_delay after update on %s.email_outbox
                for each row when (new.id = '%s') execute function public.note_delay()""".formatted(schema, id));
        outbox.sendDue();
        TrackedMail email = outbox.status(id).orElseThrow();
        options.add("kind=" + email.kind());
        options.add("lease=" + gateway.given().getFirst().progress().delay());
        for (int attempt = 1; email.state() == MailState.PENDING; attempt++) {
            assertThat(attempt).isLessThan(10);
            long seconds = Long.parseLong(database.value("select seconds::text from public.last_delay"));
            options.add("retry-delay " + attempt + "=" + Duration.ofSeconds(seconds));
            database.execute("update " + schema + ".email_outbox set next_attempt_at = now()");
            outbox.sendDue();
            email = outbox.status(id).orElseThrow();
        }
        options.add("max-attempts=" + gateway.given().size());
    }

    private void observeConnections(int expected) {
        AtomicInteger inFlight = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        CompletableFuture<Void> allBusy = new CompletableFuture<Void>().completeOnTimeout(null, 40, TimeUnit.SECONDS);
        gateway.answerWith(email -> {
            if (peak.accumulateAndGet(inFlight.incrementAndGet(), Math::max) >= expected) {
                allBusy.complete(null);
            }
            allBusy.join();
            outbox.status(email.id()); // takes long enough for a surplus sender to overlap
            inFlight.decrementAndGet();
            return new SendOutcome.Delivered(new Reply(250, "250 OK"), false);
        });
        database.execute("select %s.outbox_enqueue('ann@mail.example', 'Welcome', 'Hello') from generate_series(1, %d)"
                .formatted(schema, QUEUED));
        outbox.start();
        Eventually.until(() -> database.count(schema + ".email_history") == QUEUED);
        outbox.close();
        options.add("connections=" + peak);
    }

    /** Leaves one finished email for each day of age. The cleanup runs at every start. */
    private void observeRetention() {
        String history = schema + ".email_history";
        database.execute(
                "update %1$s set finished_at = now() - interval '1 day' * (seq - (select min(seq) from %1$s) + 0.5)"
                        .formatted(history));
        outbox.start();
        Eventually.until(() -> database.count(history) < QUEUED);
        outbox.close();
        options.add("retention=" + database.count(history) + "d");
    }
}
