package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.store.StoreFixture;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** The console's pages and buttons stay true when things change around them. */
@OnDatabases
class CurrentConsoleContract extends StoreFixture {

    private static final Pattern REFRESH = Pattern.compile("hx-get=\"\\.\\.([^\"]*)");

    private final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
    private final LossConsole operator = new LossConsole(console);

    @Test
    void discarding_the_queue_says_how_many_emails_are_for_later() {
        commit(welcome(ANN).kind("receipt"));
        for (int days = 1; days <= 2; days++) {
            commit(welcome(ANN).dueAt(Instant.now().plus(Duration.ofDays(days))));
        }

        assertThat(operator.ask("do=discard-queued-all"))
                .contains("Discard 3 emails?", "2 of these are scheduled for later");
        assertThat(operator.ask("do=discard-queued-all&kind=receipt")).doesNotContain("scheduled for later");
    }

    @Test
    void retry_now_leaves_a_pause_that_began_after_the_page_was_shown() {
        database.store.call(
                tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.UNREACHABLE, "down", 0, 0)));
        String retry = buttonOn(console.page("/"), "Retry now");
        outbox.pause();

        console.post("/", retry);

        assertThat(outbox.stats().paused()).isTrue();
        assertThat(console.page("/")).contains("Retry requested by operator");
        console.post("/", buttonOn(console.page("/"), "Resume"));
        assertThat(outbox.stats().paused()).isFalse();
    }

    private static String buttonOn(String page, String label) {
        return "do="
                + Pattern.compile("value=\"(\\w+)\">" + label + "<")
                        .matcher(page)
                        .results()
                        .findAny()
                        .orElseThrow()
                        .group(1);
    }

    @Test
    void the_page_of_a_queued_email_follows_it_until_it_is_sent() {
        UUID id = commit(welcome(ANN));
        String waiting = refreshOf(console.page("/mails/" + id + "?q=ann"));
        assertThat(console.get(waiting).status())
                .as("while nothing has changed")
                .isEqualTo(204);

        outbox.pause();
        String paused = console.page(waiting);
        assertThat(paused).containsOnlyOnce("Sending is paused");
        outbox.resume();
        outbox.sendDue();

        assertThat(console.page(refreshOf(paused)))
                .contains(">Accepted<", "/mails?q=ann\"")
                .doesNotContain("hx-get", "is paused");
    }

    private static String refreshOf(String page) {
        return REFRESH.matcher(page).results().findAny().orElseThrow().group(1).replace("&amp;", "&");
    }

    @Test
    void reloading_a_result_shows_it_again_and_does_nothing() {
        outbox = builder().keepContents(Duration.ofDays(7)).build();
        bounce(welcome(ANN), welcome(ANN));
        String resend = operator.ask("do=resend-all");
        assertThat(operator.confirm(resend, "")).contains("2 copies were queued");

        assertThat(operator.confirm(resend, ""))
                .contains("2 copies were queued", "nothing was done twice")
                .doesNotContain("skipped");
        assertThat(outbox.sendDue()).isEqualTo(2);

        bounce(welcome(ANN));
        String dismiss = operator.ask("do=dismiss-all");
        dead(welcome(ANN), Reason.REFUSED, "no");
        String discard = operator.ask("do=discard-all");
        for (int times = 0; times < 2; times++) {
            assertThat(operator.confirm(dismiss, "")).contains("1 email was dismissed");
            assertThat(operator.confirm(discard, ""))
                    .contains("1 email was discarded")
                    .doesNotContain("skipped");
        }
    }

    private void bounce(OutgoingEmail... emails) {
        List<UUID> ids = Stream.of(emails).map(this::commit).toList();
        outbox.sendDue();
        ids.forEach(id -> database.store
                .bounces()
                .add(List.of(new NewBounce(id, BounceType.SOFT, "5.7.26", BounceDetails.NONE, true))));
    }

    @Test
    void a_dead_email_that_is_out_of_date_has_no_deadline() {
        outbox = builder().retention(Duration.ofDays(7)).build();
        outbox.start();
        outbox.pause();
        UUID id = commit(welcome(ANN).group("order:1"));
        database.giveUpAll();
        assertThat(console.page("/")).contains("Can be resent until");

        commit(welcome(ANN).group("order:1").subject("Cancelled"));

        assertThat(console.page("/")).contains("1 email is out of date").doesNotContain("resent until", "Resend all");
        assertThat(console.page("/mails/" + id)).contains("This email is out of date");
    }

    @Test
    void a_bounced_email_that_is_out_of_date_has_no_deadline() {
        outbox = builder().keepContents(Duration.ofDays(7)).build();
        bounce(welcome(ANN).group("order:1"), welcome(ANN).group("order:2"));
        assertThat(console.page("/")).contains("Can be resent until");

        commit(welcome(ANN).group("order:1").subject("Cancelled"));
        assertThat(console.page("/")).contains("Only 1 can be resent, until", "1 email is out of date");

        commit(welcome(ANN).group("order:2").subject("Cancelled"));
        assertThat(console.page("/")).contains("2 emails are out of date").doesNotContain("until", "Resend all");
    }

    @Test
    void a_page_does_not_wait_for_a_database_that_is_down() throws Exception {
        AtomicReference<CompletableFuture<Void>> reachable =
                new AtomicReference<>(CompletableFuture.completedFuture(null));
        AtomicInteger waiting = new AtomicInteger();
        outbox = MailOutbox.builder(new DelegatingDataSource(database.pool) {
                    @Override
                    public Connection getConnection() throws SQLException {
                        waiting.incrementAndGet();
                        try {
                            reachable.get().join();
                        } catch (CompletionException e) {
                            throw new SQLException("Connection refused", "08001");
                        } finally {
                            waiting.decrementAndGet();
                        }
                        return super.getConnection();
                    }
                })
                .build();
        OutboxConsole shown = OutboxConsole.builder(outbox).behindOwnLogin().build();
        Function<String, OutboxConsole.Response> open =
                url -> shown.handle(console.request("GET", url, "").signedInAs("ann"));

        reachable.set(CompletableFuture.failedFuture(new IOException()));
        assertThat(ConsoleClient.textOf(open.apply("/"))).contains("The database isn’t responding");

        reachable.set(new CompletableFuture<>());
        try {
            for (String url : List.of("/", "/mails", "/export", "/suppressions")) {
                OutboxConsole.Response response =
                        CompletableFuture.supplyAsync(() -> open.apply(url)).get(20, TimeUnit.SECONDS);
                assertThat(response.status()).isEqualTo(503);
                assertThat(ConsoleClient.textOf(response)).contains("The database isn’t responding");
            }
            Eventually.until(() -> waiting.get() == 1);
        } finally {
            reachable.get().complete(null);
        }
        Eventually.until(() -> open.apply("/").status() == 200);
    }
}
