package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.health.Losses;
import dev.bookpost.domain.outbox.health.ProblemRepository;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.store.StoreFixture;
import dev.bookpost.tests.store.StoreUnderTest;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** What the console reads does not grow with the outbox. */
@Tag("full")
@Tag("databases")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@OnDatabases({Dbms.POSTGRESQL, Dbms.MARIADB, Dbms.MYSQL})
class LargeConsoleContract extends StoreFixture {

    private static final Duration WEEK = Duration.ofDays(7);

    private final AtomicLong reads = new AtomicLong();

    @Test
    @Order(Integer.MAX_VALUE) // a later test would first have to delete the million
    void no_page_reads_much_more_among_a_million_emails_than_among_a_fifth() throws SQLException {
        database.truncateBounces();
        UUID kept = addBouncedEmailWithCopy();
        addOpenLosses();
        addAddressesBeforeAnn();
        UUID id = dead(welcome(ANN).kind("code").reference("order:1"), Reason.REFUSED, "no");
        List<String> pages = pages(id, kept);
        OutboxStore counting = counting(database.store);
        ConsoleClient console = new ConsoleClient(
                () -> OutboxConsole.builder(builderFor(counting).build()));

        add(0, 20);
        database.keepAllLike(kept);
        Map<String, Long> few = readsOf(console, pages);
        add(20, 100);
        database.keepAllLike(kept);
        Map<String, Long> many = readsOf(console, pages);
        for (String page : List.of("/", "/mails", "/mails?state=UNDELIVERED", "/resend")) {
            long start = System.nanoTime();
            console.page(page);
            System.out.printf("%s took %d ms%n", page, (System.nanoTime() - start) / 1_000_000);
        }

        System.out.printf(
                "%s: reads among 200,000 emails %s, among a million %s%n",
                database.url.split(":", 3)[1], few, many);
        assertThat(many).allSatisfy((page, read) -> assertThat(read).as(page).isLessThan(2 * few.get(page) + 100));
        assertThat(console.page("/mails?q=%40corp.example")).contains("50,000 emails at a time", "Search older emails");
        assertThat(console.page("/mails?state=UNDELIVERED"))
                .contains("Undelivered&nbsp;<span class=\"soft small\">10,000<");
        assertThat(console.get("/export").status()).isEqualTo(400);
        assertThat(console.page("/export?state=DEAD&kind=old").lines().count()).isEqualTo(1 + 100_000);
        checkThatBulkRetryBlocksNoEnqueue();
    }

    @Test
    void a_page_reads_only_the_losses_that_it_shows() {
        database.truncateBounces();
        commit(welcome(ANN));
        outbox.sendDue();
        database.addHistory(9_999, "concat('lost', n, '@mail.example')");
        database.bounceAllSent();
        database.vacuum();
        ConsoleClient console = new ConsoleClient(
                () -> OutboxConsole.builder(builderFor(counting(database.store)).build()));

        reads.set(0);
        console.page("/mails?q=" + ANN);
        assertThat(reads.get()).as("a search beside 10,000 open losses").isBetween(1L, 2_000L);

        new LossConsole(console).run("do=dismiss-all");
        reads.set(0);
        console.page("/mails?state=UNDELIVERED&q=" + ANN);
        assertThat(reads.get()).as("the tab of losses, once they are closed").isBetween(1L, 2_000L);
    }

    @Test
    void an_export_reads_in_proportion_to_its_emails_and_a_list_only_its_page() {
        ProviderTables tables = new ProviderTables(database);
        Map<String, Long> few = rowsRead(tables, 0, 1);
        Map<String, Long> many = rowsRead(tables, 1, 9);
        tables.empty();

        System.out.printf("Rows read among 10,000 emails %s, among 90,000 %s%n", few, many);
        assertThat(many)
                .allSatisfy((page, read) ->
                        assertThat(read).as(page).isLessThan(few.get(page) * (page.equals("/export") ? 11 : 2)));
    }

    /** Adds these batches of sent emails first. */
    private Map<String, Long> rowsRead(ProviderTables tables, int from, int to) {
        IntStream.range(from, to).forEach(batch -> database.addOld(batch, MailState.SENT));
        tables.fill();
        ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(
                builderFor(counting(database.store, tables::rowsRead)).build()));
        return Stream.of("/export", "/suppressions", "/suppressions?q=old", "/mails")
                .collect(Collectors.toMap(page -> page, page -> {
                    reads.set(0);
                    console.page(page);
                    return reads.get();
                }));
    }

    @Test
    void a_search_for_a_type_covers_a_long_queue_in_parts() {
        UUID id = commit(welcome(ANN).kind("code"));
        add(0, 5);
        ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));

        assertThat(console.page("/mails?kind=code")).contains("Search older emails");
        assertThat(console.page("/mails?kind=code&window=" + status(id).seq())).contains("/mails/" + id);
    }

    @Test
    void the_search_for_bounces_skips_a_limited_number_of_complaints() {
        database.store
                .bounces()
                .add(List.of(new NewBounce(commit(welcome(ANN)), BounceType.SOFT, "5.7.26", BounceDetails.NONE, true)));
        database.passTime(Duration.ofMinutes(1));
        Supplier<List<UndeliveredEmail>> found = () -> database.store.readProblems(
                problems -> problems.undeliveredAfter(Instant.EPOCH).emails());

        IntStream.range(0, 9).forEach(batch -> database.addComplaints());
        assertThat(found.get()).hasSize(1);

        database.addComplaints();
        assertThat(found.get()).as("behind 100,000 complaints").isEmpty();
    }

    /** With hardly any groups, the statistics make the index of groups look useless. */
    @Test
    void a_bulk_retry_does_not_read_the_later_emails_when_none_has_a_group() {
        IntStream.range(0, 5).forEach(number -> dead(welcome(ANN), Reason.REFUSED, "no"));
        add(0, 3);

        BulkResult retry = countedRetry(EmailFilter.all().recipient(ANN), Reason.REFUSED);

        assertThat(retry.done()).isEqualTo(5);
        assertThat(reads.get()).isBetween(1L, 2_000L);
    }

    @Test
    void a_bulk_retry_does_not_read_a_long_group_for_each_of_its_emails() {
        int size = 2_000;
        database.addGroup("newsletter", size);
        database.giveUpAll();
        database.vacuum();

        BulkResult retry = countedRetry(EmailFilter.all(), Reason.GIVEN_UP);

        assertThat(retry.matched()).isEqualTo(size);
        assertThat(retry.done()).as("all but the last are superseded").isEqualTo(1);
        assertThat(reads.get()).isBetween(1L, 50L * size);
    }

    private List<String> pages(UUID id, UUID kept) {
        return List.of(
                "/",
                "/mails",
                "/mails?state=WAITING",
                "/mails?state=SENT",
                "/mails?state=DEAD",
                "/mails?state=EXPIRED",
                "/mails?state=UNDELIVERED",
                "/mails?state=UNDELIVERED&cause=5.7.26",
                "/mails?state=UNDELIVERED&q=lost7@mail.example",
                "/mails?state=DEAD&kind=old",
                "/mails?state=WAITING&kind=old",
                "/mails?q=" + ANN,
                "/mails?q=ann",
                "/mails?q=old",
                "/mails?q=%40corp.example",
                "/mails?q=mail.example&state=DEAD",
                "/mails?q=" + id,
                "/mails?since=2999-01-01",
                "/mails?until=2020-01-01T10:15",
                "/mails?until=2020-01-01&window=" + (status(id).seq() + 120_000),
                "/mails?until=2020-01-01&window=" + (status(id).seq() + 100),
                "/mails?state=DEAD&reason=REFUSED",
                "/mails?state=DEAD&reason=GIVEN_UP",
                "/mails?reference=order%3A1",
                "/mails?kind=old",
                "/mails?kind=old&since=2020-01-01",
                "/mails?kind=code",
                "/mails?subject=expired",
                "/mails?subject=expired&state=DEAD&kind=old",
                "/mails?subject=expired&q=old",
                "/export?subject=expired",
                "/mails/" + id,
                "/mails/" + kept,
                "/resend",
                "/suppressions",
                "/inbox");
    }

    private UUID addBouncedEmailWithCopy() {
        outbox = builder().keepContents(WEEK).build();
        UUID id = commit(welcome(ANN).group("order:2"));
        outbox.sendDue();
        UUID copy = outbox.resend(id).id();
        outbox.sendDue();
        List.of(id, copy)
                .forEach(each -> database.store
                        .bounces()
                        .add(List.of(new NewBounce(each, BounceType.SOFT, "5.7.26", BounceDetails.NONE, true))));
        return id;
    }

    /** With the bounced copy, there are then 10,000. */
    private void addOpenLosses() {
        database.truncateBounces();
        database.addHistory(9_999, "concat('lost', n, '@mail.example')");
        database.bounceAllSent();
    }

    private long readsOfRetention() {
        reads.set(0);
        counting(database.store).manage(repository -> {
            ResendRepository kept = repository.resends();
            return List.of(
                    kept.shorten(KeepPolicy.of(WEEK, WEEK, Set.of()), 500), kept.deleteEnded(Instant.EPOCH, 500));
        });
        return reads.get();
    }

    private BulkResult countedRetry(EmailFilter filter, Reason reason) {
        reads.set(0);
        return builderFor(counting(database.store)).build().requeueAll(filter, reason, false);
    }

    /** The application's connections fail instead of waiting for a lock. */
    private void checkThatBulkRetryBlocksNoEnqueue() throws SQLException {
        try (StoreUnderTest impatient = database.withLockTimeout()) {
            CompletableFuture<BulkResult> retry =
                    CompletableFuture.supplyAsync(() -> outbox.requeueAll(EmailFilter.all(), Reason.GIVEN_UP, false));
            LongSummaryStatistics millis = new LongSummaryStatistics();
            do {
                long start = System.nanoTime();
                try (Connection connection = Jdbc.begin(impatient.pool)) {
                    outbox.enqueue(connection, welcome(ANN));
                    connection.commit();
                }
                millis.accept((System.nanoTime() - start) / 1_000_000);
            } while (!retry.isDone());

            System.out.println("Milliseconds per enqueue during the bulk retry: " + millis);
            assertThat(retry.join().done()).isEqualTo(100_000);
        }
    }

    /**
     * Keeps the plans independent of PostgreSQL's random sample. The lowest sampled address becomes a bound of the histogram, and a prefix
     * that matches a bound is estimated at 1% of the table. For so many rows, the planner also reads the index of dead emails.
     */
    private void addAddressesBeforeAnn() {
        IntStream.range(0, 100).forEach(number -> commit(welcome("aaron" + number + "@mail.example")));
    }

    /** A tenth are dead, and a tenth are queued. */
    private void add(int from, int to) {
        List<MailState> others = List.of(MailState.DEAD, MailState.PENDING);
        IntStream.range(from, to)
                .forEach(batch -> database.addOld(batch, batch % 10 < 2 ? others.get(batch % 10) : MailState.SENT));
        database.expireNextYear();
        database.vacuum();
    }

    private Map<String, Long> readsOf(ConsoleClient console, List<String> pages) {
        Map<String, Long> byPage = new LinkedHashMap<>();
        for (String page : pages) {
            reads.set(0);
            console.page(page);
            byPage.put(page, reads.get());
        }
        reads.set(0);
        counting(database.store).manage(repository -> repository.busyRecipients(100, Duration.ofDays(30)));
        byPage.put("the flood check", reads.get());
        reads.set(0);
        OutboxStore store = counting(database.store);
        Instant longAgo = Instant.now().minus(Duration.ofDays(30));
        store.manage(repository -> {
            ProblemRepository problems = repository.problems();
            return List.of(
                    Losses.since(problems, longAgo),
                    problems.delayedAfter(longAgo),
                    problems.countDelivered(longAgo, Instant.now(), 100),
                    problems.hasSentAfter(longAgo),
                    problems.failureStarts(),
                    problems.sentLate(longAgo, longAgo));
        });
        assertThat(reads.get()).isPositive();
        byPage.put("a report about all of them", reads.get());

        byPage.put("the search for expired emails", database.store.call(outbox -> {
            long before = database.reads(outbox);
            assertThat(outbox.waits().lockExpired(500)).isEmpty();
            return database.reads(outbox) - before;
        }));
        byPage.put("the retention of kept contents", readsOfRetention());
        return byPage;
    }

    private OutboxStore counting(OutboxStore store) {
        return counting(store, database::reads);
    }

    @SuppressWarnings("unchecked") // The argument of manage.
    private OutboxStore counting(OutboxStore store, ToLongFunction<Object> counter) {
        return (OutboxStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutboxStore.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("manage")) {
                        return method.invoke(store, arguments);
                    }
                    return store.manage(repository -> {
                        long before = counter.applyAsLong(repository);
                        Object result = ((Function<OperatorRepository, Object>) arguments[0]).apply(repository);
                        reads.addAndGet(counter.applyAsLong(repository) - before);
                        return result;
                    });
                });
    }
}
