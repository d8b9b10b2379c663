package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.capture.CaptureRepository.NewCapture;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Captured emails can be read, and are bounded, encrypted, expired and erased. */
@OnDatabases
class CaptureContract extends StoreFixture {

    private static final String BOB = "bob@mail.example";
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    private MailOutboxBuilder capturing() {
        return TestOutboxes.builderFor(database.store).url("capture://default").from("hello@shop.example");
    }

    @BeforeEach
    void capture() {
        outbox = capturing().build();
    }

    private UUID capture(OutgoingEmail email) {
        UUID id = commit(email);
        outbox.sendDue();
        return id;
    }

    private List<CapturedEmail> captured() {
        return outbox.listCaptured(null, 200).items();
    }

    private CaptureRepository repository() {
        return database.store.captures();
    }

    @Test
    void an_email_ends_as_sent_by_capture_and_can_be_read() {
        byte[] file = new byte[100_000];
        new SplittableRandom(1).nextBytes(file);

        UUID id = capture(welcome(ANN)
                .subject("환영해요 🎉")
                .html("<p>안녕 <img src='cid:logo'></p>")
                .attach("ticket.pdf", "application/pdf", file)
                .attach("logo", "image/png", new byte[] {0, 1}));

        assertThat(status(id).state()).isEqualTo(MailState.SENT);
        assertThat(outbox.delivery(id)).map(Delivery::provider).contains("capture");
        CapturedMessage message = outbox.readCaptured(id).orElseThrow();
        assertThat(captured()).containsExactly(message.email());
        assertThat(message.email().recipient()).isEqualTo(ANN);
        assertThat(message.email().subject()).isEqualTo("환영해요 🎉");
        assertThat(message.text()).startsWith("Hello");
        assertThat(message.html()).contains("안녕");
        assertThat(message.attachments())
                .hasSize(2)
                .anyMatch(each -> each.name().equals("ticket.pdf") && Arrays.equals(each.content(), file))
                .anyMatch(each -> "logo".equals(each.contentId()));
        assertThat(message.source())
                .hasSize(message.email().bytes())
                .asString(UTF_8)
                .contains("From: hello@shop.example", "Date: ");
        assertThat(outbox.readCaptured(UUID.randomUUID())).isEmpty();
    }

    @Test
    void the_capture_url_takes_precedence_over_a_custom_gateway() {
        outbox = builder().url("capture://default").build();

        UUID id = capture(welcome(ANN));

        assertThat(gateway.given()).isEmpty();
        assertThat(captured()).map(CapturedEmail::id).containsExactly(id);
    }

    @Test
    void a_capture_does_not_lift_a_suppression() {
        dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");

        UUID id = capture(welcome(ANN));

        assertThat(captured()).map(CapturedEmail::id).containsExactly(id);
        assertThat(outbox.suppressions(null, 10).items()).hasSize(1);
    }

    @Test
    void captures_are_listed_newest_first_in_pages() {
        List<UUID> ids = Stream.generate(() -> capture(welcome(ANN))).limit(3).toList();

        Page<CapturedEmail> first = outbox.listCaptured(null, 2);
        Page<CapturedEmail> second = outbox.listCaptured(first.next(), 2);

        assertThat(first.items()).map(CapturedEmail::id).containsExactly(ids.get(2), ids.get(1));
        assertThat(second.items()).map(CapturedEmail::id).containsExactly(ids.get(0));
        assertThat(second.next()).isNull();
    }

    @Test
    void the_oldest_are_dropped_beyond_either_limit() {
        UUID oldest = commit(welcome(ANN).dueAt(Instant.parse("2999-01-01T00:00:00Z")));
        repository().add(new NewCapture(oldest, ANN, Set.of(ANN), 50 * 1024 * 1024, "", ""));

        List<UUID> ids = Stream.generate(() -> capture(welcome(ANN))).limit(3).toList();
        assertThat(captured()).map(CapturedEmail::id).isEqualTo(ids.reversed());

        repository().trim(2, Long.MAX_VALUE);
        assertThat(captured()).map(CapturedEmail::id).containsExactly(ids.get(2), ids.get(1));
    }

    @Test
    @Tag("full")
    @Tag("databases")
    void concurrent_senders_keep_exactly_a_thousand_emails_and_the_largest_email_fits() {
        Stream.generate(() -> welcome(ANN)).limit(1_020).forEach(this::commit);
        byte[] file = new byte[5 * 1024 * 1024];
        new SplittableRandom(1).nextBytes(file);
        outbox = capturing().secretKey(KEY).open();
        UUID large = commit(welcome(ANN).attach("large.bin", "application/octet-stream", file));

        Eventually.within(
                Duration.ofMinutes(5),
                () -> outbox.list(EnumSet.of(MailState.PENDING, MailState.SENDING), null, 1)
                        .items()
                        .isEmpty());

        assertThat(Jdbc.count(database.pool, database.captureTable())).isEqualTo(1_000);
        assertThat(outbox.readCaptured(large)
                        .orElseThrow()
                        .attachments()
                        .getFirst()
                        .content())
                .isEqualTo(file);
    }

    @Test
    void with_a_secret_key_only_that_key_reads_the_subject_and_message() {
        outbox = capturing().secretKey(KEY).build();
        UUID id = capture(welcome(ANN));
        assertThat(outbox.readCaptured(id).orElseThrow().text()).startsWith("Hello");

        outbox = capturing().build();

        assertThat(captured())
                .singleElement()
                .extracting(CapturedEmail::subject)
                .isNull();
        assertThatThrownBy(() -> outbox.readCaptured(id)).hasMessageContaining("secret key");
    }

    @Test
    void retention_deletes_captures() {
        capture(welcome(ANN));

        database.store.applyRetention(Duration.ofDays(1), 100);
        assertThat(captured()).hasSize(1);

        database.store.applyRetention(Duration.ZERO, 100);
        assertThat(captured()).isEmpty();
    }

    @Test
    void erasure_deletes_the_captures_to_an_address_and_those_that_list_it() {
        capture(welcome(BOB).bcc(ANN));
        capture(welcome("carol@mail.example").cc("Ann@Mail.Example"));
        capture(welcome("mary-" + ANN));

        outbox.erase(ANN);

        assertThat(captured()).map(CapturedEmail::recipient).containsExactlyInAnyOrder(BOB, "mary-" + ANN);
    }

    @Test
    void an_email_is_captured_once_and_not_after_it_was_erased() {
        NewCapture email = new NewCapture(commit(welcome(ANN)), ANN, Set.of(ANN), 1, "", "");

        repository().add(email);
        repository().add(email);
        assertThat(repository().countSince(Instant.EPOCH)).isOne();

        outbox.erase(ANN);
        repository().add(email);
        assertThat(repository().countSince(Instant.EPOCH)).isZero();
    }

    @Test
    void capture_works_after_a_test_cleaner_has_truncated_its_table() {
        capture(welcome(ANN));

        Jdbc.query(database.pool, "truncate table " + database.captureTable());
        UUID id = capture(welcome(BOB));

        assertThat(captured()).map(CapturedEmail::id).containsExactly(id);
    }

    @Test
    void a_capture_that_the_database_refuses_stays_queued_and_delays_nobody() {
        outbox = builder().allowedRecipients(ANN).build();
        String table = "alter table " + database.captureTable();
        Jdbc.query(database.pool, table + " add constraint no_captures check (bytes < 0)");
        UUID refused = commit(welcome(BOB));
        UUID allowed = commit(welcome(ANN));
        try {
            outbox.sendDue();
        } finally {
            Jdbc.query(database.pool, table + " drop constraint no_captures");
        }

        assertThat(gateway.given()).map(Mail::id).containsExactly(allowed);
        assertThat(status(refused).state()).isEqualTo(MailState.PENDING);
        assertThat(status(refused).attempts()).isZero();

        database.passTime(Duration.ofHours(1));
        outbox.sendDue();
        assertThat(captured()).map(CapturedEmail::id).containsExactly(refused);
        assertThat(outbox.delivery(refused)).map(Delivery::provider).contains("capture");
    }
}
