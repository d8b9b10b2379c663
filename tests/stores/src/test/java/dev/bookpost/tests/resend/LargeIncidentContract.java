package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.resend.KeptRetention;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.health.UndeliveredList;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.LossStatus;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console stays cheap and exact when many emails are lost, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class LargeIncidentContract extends ResendFixture {

    private List<UUID> marked() {
        return Jdbc.query(
                        database.pool,
                        "select email_id from %s where settled union select id from %s where settled"
                                .formatted(database.resendTable("bounce"), database.historyTable()))
                .stream()
                .map(UUID::fromString)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/mails?state=UNDELIVERED", "cleanup"})
    void only_a_loss_that_cannot_open_again_is_marked(String reader) {
        UUID dismissed = bounced(BOB, "Hello", BounceType.HARD, "5.1.1");
        UUID skipped = send(welcome(BOB));
        UUID resent = bounced(welcome(ANN));
        UUID withDeadCopy = bounced(welcome(ANN));
        UUID withQueuedCopy = bounced(welcome(ANN));
        Stream.of(skipped, resent).forEach(id -> outbox.resend(id, ANN));
        deliver();
        List<UUID> unsent = List.of(
                die(outbox.resend(withDeadCopy).id()),
                outbox.resend(withQueuedCopy).id());
        submit(dismissed, "do=dismiss");
        assertThat(marked()).contains(dismissed);
        removeMarks();

        if (reader.equals("cleanup")) {
            new KeptRetention(database.store, KeepPolicy.NOTHING, WEEK).run(true);
        } else {
            console.page(reader);
        }

        assertThat(marked()).containsExactlyInAnyOrder(dismissed, skipped, resent);
        unsent.forEach(outbox::discard);
        assertThat(losses.undelivered()).containsExactly(withQueuedCopy, withDeadCopy);
    }

    @Test
    void a_plain_loss_agrees_with_its_status_and_no_other_email_is_plain() {
        List<UUID> plain = List.of(
                bounced(welcome(ANN)),
                bounced("gone@mail.example", "Hello", BounceType.HARD, "5.1.1"),
                report(send(welcome(ANN)), BounceType.SOFT, "5.2.2", new BounceDetails("Full", true, false)),
                report(
                        send(welcome("listed@mail.example")),
                        BounceType.HARD,
                        null,
                        new BounceDetails(null, false, true)),
                report(bounced(welcome("angry@mail.example")), BounceType.COMPLAINT, null, BounceDetails.NONE));
        UUID twice = report(bounced(welcome("twice@mail.example")), BounceType.HARD, "5.1.1", BounceDetails.NONE);
        UUID resent = bounced(welcome(ANN));
        UUID copy = outbox.resend(resent).id();
        deliver();
        report(copy, BounceType.SOFT, "5.2.2", BounceDetails.NONE);
        UUID uncertain = bounced(welcome(ANN));
        Jdbc.query(
                database.pool,
                "update %s set uncertain = true where id = '%s'".formatted(database.historyTable(), uncertain));
        submit(bounced(welcome(ANN)), "do=dismiss");
        bounced(welcome(BOB));
        outbox.erase(BOB);
        report(send(welcome("reader@mail.example")), BounceType.COMPLAINT, null, BounceDetails.NONE);
        report(die(commit(welcome(ANN))), BounceType.SOFT, "5.2.2", BounceDetails.NONE);
        removeMarks();

        Map<UUID, UndeliveredEmail> found =
                database.store.manage(repository -> repository.losses().latestPlainLosses(Instant.EPOCH, 100));

        assertThat(found).containsOnlyKeys(plain);
        assertThat(database.store.<Map<UUID, LossStatus>>manage(
                        repository -> repository.losses().statusOf(plain)))
                .allSatisfy((id, status) -> assertThat(status.openLoss()).contains(found.get(id)));
        assertThat(database.store
                        .<UndeliveredList>readProblems(problems -> problems.undeliveredAfter(Instant.EPOCH))
                        .emails())
                .extracting(UndeliveredEmail::id)
                .containsAll(plain)
                .contains(twice, copy, uncertain)
                .hasSize(plain.size() + 3);
    }

    @Test
    void a_count_says_when_it_has_stopped_early() {
        addLosses(230);

        assertThat(LossConsole.plain(console.page("/mails"))).contains("Undelivered 100+");
        assertThat(LossConsole.plain(console.page("/mails?q=" + BOB))).contains("Undelivered 1 ");
        assertThat(LossConsole.plain(console.page("/mails?state=UNDELIVERED"))).contains("Undelivered 230 ");
        assertThat(losses.ask("do=resend-all"))
                .contains("Resend 230 emails?", "Fix the cause first", "SPF, DKIM and DMARC")
                .doesNotContain("200 will", "first 200");
    }

    @Test
    @Tag("full")
    @Tag("resend")
    void a_search_finds_the_losses_behind_ten_thousand_newer_ones() {
        outbox = builder().keepSubjects(true).build();
        List<UUID> receipts = IntStream.range(0, 5)
                .mapToObj(n -> send(welcome(ANN).kind("receipt").subject("Receipt")))
                .toList();
        database.ageKept(DAY.multipliedBy(5));
        addLosses(10_001);

        assertThat(overview())
                .contains(dayOf(status(receipts.getFirst()).finishedAt().plus(DAY.multipliedBy(2))));
        assertThat(LossConsole.plain(console.page("/mails?subject=receipt"))).doesNotContain("Undelivered 0");

        for (String search : List.of("kind=receipt", "subject=receipt", "q=" + ANN)) {
            assertThat(losses.listed("?state=UNDELIVERED&" + search)).isEqualTo(receipts.reversed());
            assertThat(console.page("/mails?state=UNDELIVERED&" + search)).contains("Resend all 5");
            assertThat(losses.ask("do=resend-all&" + search)).contains("Resend 5 emails?");
        }
        assertThat(losses.undelivered()).hasSize(10_006);
    }

    /** With no time, a request does one batch. */
    private String nextPortion(String page) {
        return ConsoleClient.textOf(
                console.postOnce("/mails", ConsoleClient.hiddenFieldsOf(page).replace("seconds=10", "seconds=0")));
    }

    @Test
    void the_portions_of_a_resend_add_up_despite_a_reload() {
        send(welcome(ANN).sensitive());
        addLosses(210);

        String question = losses.ask("do=resend-all");
        nextPortion(question); // she clicks twice
        String progress = nextPortion(question);
        assertThat(progress).contains("<progress", "max=\"211\"", "Continue");
        nextPortion(progress); // its answer never arrives

        assertThat(losses.confirm(progress, ""))
                .contains("210 copies were queued", "1 was skipped: The email was marked as sensitive")
                .doesNotContain("meanwhile");
        assertThat(outbox.stats().pending()).isEqualTo(210);
        assertThat(overview()).contains("210 copies queued by operator");
    }

    @Test
    void an_abandoned_resend_is_finished_by_someone_else() {
        addLosses(110);
        String progress = nextPortion(losses.ask("do=resend-all"));
        int first = outbox.stats().pending();

        assertThat(losses.run("do=resend-all")).contains((110 - first) + " copies were queued");

        assertThat(losses.confirm(progress, ""))
                .contains(first + " copies were queued", (110 - first) + " were skipped, because");
        assertThat(outbox.stats().pending()).isEqualTo(110);
    }

    @ParameterizedTest
    @CsvSource({
        "dismiss, were dismissed",
        "requeue, will be resent",
        "discard, were discarded",
        "discard-queued, were discarded"
    })
    void every_bulk_action_works_in_portions(String action, String result) {
        if (action.equals("dismiss")) {
            addLosses(520);
        } else {
            database.addCopiesOf(die(commit(welcome(ANN))), 519);
        }
        if (action.equals("discard-queued")) {
            outbox.requeueAll(EmailFilter.all(), null, false);
        }

        String progress = nextPortion(losses.ask("do=" + action + "-all"));
        assertThat(progress).contains("<progress", "max=\"520\"");
        nextPortion(progress);

        assertThat(losses.confirm(progress, ""))
                .contains("520 emails " + result)
                .doesNotContain("meanwhile");
    }

    @Test
    void many_visitors_share_two_connections_and_the_overviews_figures() throws InterruptedException {
        CountDownLatch mayFinish = new CountDownLatch(1);
        AtomicInteger transactions = new AtomicInteger();
        OutboxStore held = (OutboxStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutboxStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("manage")
                            && Thread.currentThread().getName().equals("visitor")) {
                        transactions.incrementAndGet();
                        mayFinish.await();
                    }
                    return method.invoke(database.store, arguments);
                });
        outbox = builderFor(held).build();
        OutboxConsole shared = OutboxConsole.builder(outbox).behindOwnLogin().build();
        Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
        List<Thread> visitors = new ArrayList<>();
        Consumer<String> visit = page -> {
            visitors.add(Thread.ofPlatform()
                    .name("visitor")
                    .start(() -> statuses.add(
                            shared.handle(console.request("GET", page, "").signedInAs("ann"))
                                    .status())));
            // A visitor's state says too little, because it also waits while the console's probe tests the database.
            Eventually.until(() ->
                    transactions.get() + waitingForATurn(visitors) == visitors.size() || waitingForATurn(probes()) > 0);
        };

        try {
            Collections.nCopies(6, "/").forEach(visit);
            assertThat(transactions).hasValue(1);
            List.of("/mails", "/export", "/resend", "/suppressions").forEach(visit);
            assertThat(transactions).hasValue(2);
        } finally {
            mayFinish.countDown();
            for (Thread visitor : visitors) {
                visitor.join();
            }
        }
        assertThat(statuses).hasSize(10).containsOnly(200);
    }

    private static long waitingForATurn(List<Thread> threads) {
        return threads.stream()
                .map(LockSupport::getBlocker)
                .filter(blocker -> blocker != null && blocker.getClass().getEnclosingClass() == Semaphore.class)
                .count();
    }

    private static List<Thread> probes() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("outbox-console-probe"))
                .toList();
    }
}
