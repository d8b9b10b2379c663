package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.resend.KeptRetention;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ResendResult.Outcome;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which finished emails keep their contents, and for how long, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class KeptContentsContract extends ResendFixture {

    private static final String SECRET = "s3cret-words";

    private static OutgoingEmail secret(String address) {
        return welcome(address).text(SECRET);
    }

    /** Starting applies retention. */
    private void awaitDeletion() {
        outbox.start();
        Eventually.until(() -> !database.dump().contains(SECRET));
    }

    @Test
    void nothing_is_kept_unless_the_option_is_set() {
        outbox = builderFor(database.store).build();
        UUID id = send(secret(ANN));

        assertThat(Jdbc.count(database.pool, database.resendTable("kept"))).isZero();
        assertRefused(id, Outcome.NOT_KEPT);
        assertThat(console.page("/mails/" + id)).contains("keepContents").doesNotContain("Send a copy");
    }

    @Test
    void only_an_operator_who_may_see_contents_reads_a_sent_email() {
        UUID id = send(secret(ANN).subject("Invoice 7"));
        ConsoleClient limited = new ConsoleClient(() -> OutboxConsole.builder(outbox));

        assertThat(console.page("/mails/" + id)).contains("<h1>Invoice 7", "<iframe");
        assertThat(console.page("/mails/" + id + "/preview")).contains(SECRET);
        assertThat(limited.page("/mails/" + id))
                .contains("Contents are hidden", "Send a copy")
                .doesNotContain("Invoice 7", "another address");
        assertThat(limited.get("/mails/" + id + "/preview").status()).isEqualTo(403);
        assertThat(limited.post("/mails/" + id, "do=copy&address=" + BOB).status())
                .isEqualTo(403);
        assertThat(database.emailsTo(BOB)).isZero();
    }

    @Test
    void a_sensitive_email_is_not_kept_however_it_is_marked_or_stored() throws Exception {
        outbox = builder().keepSubjects(true).build();
        List<UUID> ids = List.of(
                send(secret(ANN).subject(SECRET).sensitive()),
                send(secret(ANN).cc(BOB).sensitive()),
                send(welcome(ANN).text(SECRET.repeat(20_000)).sensitive()),
                send(secret(ANN).header("x-bookpost-sensitive", "yes")),
                send(OutgoingEmail.of(message("x-bookpost-sensitive: true"))));

        ids.forEach(id -> assertRefused(id, Outcome.SENSITIVE));
        assertThat(database.dump()).doesNotContain(SECRET, "mime");
        assertThat(console.page("/mails/" + ids.getFirst())).contains("marked as sensitive");
        assertThat(sent())
                .flatMap(MessageContent::headers)
                .map(MessageContent.Header::name)
                .containsOnly("To", "Cc");
        assertThat(new String(Base64.getDecoder().decode(sent().getLast().mime()), StandardCharsets.UTF_8))
                .doesNotContainIgnoringCase("sensitive");
    }

    @Test
    void the_copy_of_a_dead_sensitive_email_is_sensitive_too() {
        outbox = builder().secretKey("k".repeat(32)).build();
        UUID copy = outbox.resend(dead(secret(ANN).sensitive(), Reason.REFUSED, "no"))
                .id();

        assertThat(outbox.sendDue()).isOne();
        assertRefused(copy, Outcome.SENSITIVE);
        assertThat(database.dump()).doesNotContain("enc:v1");
    }

    @Test
    void text_that_looks_like_an_envelope_stays_text() {
        UUID id =
                send(welcome(ANN).text(",\"envelope\":{\"sensitive\":true}}").header("X-Bookpost-Sensitive", "false"));

        assertThat(outbox.resend(id).isQueued()).isTrue();
        assertThat(outbox.sendDue()).isOne();
        assertThat(sent().getLast()).isEqualTo(sent().getFirst());
    }

    @Test
    void contents_are_kept_up_to_a_mebibyte() {
        UUID largest = send(welcome(ANN).text("x".repeat(1024 * 1023)));
        UUID tooLarge = send(welcome(ANN).text("x".repeat(1024 * 1024)));

        assertRefused(tooLarge, Outcome.TOO_LARGE);
        assertThat(outbox.resend(largest).isQueued()).isTrue();
        assertThat(outbox.sendDue()).isOne();
        assertThat(sent().getLast()).isEqualTo(sent().getFirst());
    }

    @Test
    void discarded_expired_and_captured_emails_are_not_kept() {
        outbox = builder().allowedRecipients(ANN).build();
        UUID discarded = commit(welcome(ANN));
        outbox.discard(discarded);

        assertRefused(discarded, Outcome.NOT_KEPT);
        assertRefused(send(welcome(ANN).expiresAt(Instant.now().minusSeconds(60))), Outcome.EXPIRED);
        assertRefused(send(welcome(BOB)), Outcome.NOT_KEPT);
        assertThat(Jdbc.count(database.pool, database.resendTable("kept"))).isZero();
    }

    @Test
    void encrypted_contents_stay_encrypted_and_need_their_key() {
        outbox = builder().secretKey("k".repeat(32)).build();
        UUID id = send(secret(ANN).cc(BOB));
        outbox.resend(id);

        assertThat(database.dump()).contains("enc:v1").doesNotContain(SECRET);
        assertThat(outbox.sendDue()).isOne();
        assertThat(sent().getLast().text()).isEqualTo(SECRET);
        outbox = builder().secretKey("other".repeat(8)).build();
        assertRefused(id, Outcome.KEY_MISSING);
    }

    @Test
    void contents_end_with_their_period_which_retention_limits_or_with_their_expiry() {
        UUID lasting = send(welcome(ANN));
        UUID expiring = send(secret(ANN).expiresAt(Instant.now().plus(Duration.ofHours(1))));
        outbox = builder().retention(Duration.ofDays(1)).build();
        UUID limited = send(secret(ANN));
        outbox = builder().build();

        database.ageKept(Duration.ofDays(2));

        assertRefused(expiring, Outcome.EXPIRED);
        assertRefused(limited, Outcome.NOT_KEPT);
        assertThat(console.get("/mails/" + limited + "/preview").status()).isEqualTo(404);
        awaitDeletion();
        assertThat(outbox.resend(lasting).isQueued()).isTrue();
    }

    @Test
    void a_shorter_period_applies_to_what_is_already_kept() {
        send(secret(ANN));
        database.ageKept(Duration.ofDays(2));
        UUID recent = send(welcome(ANN));

        outbox = builder().keepContents(Duration.ofDays(1)).build();
        awaitDeletion();
        outbox.close();

        assertThat(console.page("/mails/" + recent + "/preview")).contains("Hello");
        database.ageKept(Duration.ofDays(1));
        assertRefused(recent, Outcome.NOT_KEPT);
    }

    @Test
    void a_process_without_the_option_deletes_only_the_contents_that_have_ended() {
        send(secret(ANN));
        database.ageKept(WEEK);
        UUID recent = send(welcome(ANN));

        outbox = builderFor(database.store).build();
        awaitDeletion();
        outbox.close();
        new KeptRetention(database.store, KeepPolicy.of(null, WEEK, Set.of("booking")), WEEK).run(true);

        assertThat(console.page("/mails/" + recent + "/preview")).contains("Hello");
    }

    @Test
    void zero_deletes_what_is_kept_in_a_process_that_sends_and_logs_how_much() {
        List.of(secret(ANN), secret(BOB), secret(ANN).sensitive()).forEach(this::send);
        KeptRetention zero = new KeptRetention(database.store, KeepPolicy.of(Duration.ZERO, WEEK, Set.of()), WEEK);

        zero.run(false);
        assertThat(database.dump()).as("after a process that does not send").contains(SECRET);

        try (LogRecorder log = new LogRecorder(KeptRetention.class.getName())) {
            outbox = builder().keepContents(Duration.ZERO).build();
            awaitDeletion();
            zero.run(true);
            assertThat(log.messages()).singleElement().asString().contains("keep-contents", ": 2");
        }
    }

    @Test
    void erasure_deletes_the_contents_and_the_queued_copies() {
        UUID id = send(secret(ANN));
        UUID other = send(welcome(BOB));
        outbox.resend(id);

        outbox.erase(ANN);

        assertThat(database.dump()).doesNotContain(SECRET, ANN);
        assertRefused(id, Outcome.ERASED);
        assertThat(outbox.resend(other).isQueued()).isTrue();
    }

    @Test
    void contents_whose_history_an_earlier_release_erased_or_deleted_are_never_used() {
        UUID erased = send(secret(ANN));
        UUID gone = send(secret(BOB));

        Jdbc.query(
                database.pool, "update " + database.historyTable() + " set recipient = '' where id = '" + erased + "'");
        Jdbc.query(database.pool, "delete from " + database.historyTable() + " where id = '" + gone + "'");

        assertThat(outbox.resend(erased, BOB).outcome()).isEqualTo(Outcome.ERASED);
        assertRefused(gone, Outcome.NOT_FOUND);
        assertThat(List.of(erased, gone))
                .allMatch(id -> console.get("/mails/" + id + "/preview").status() == 404);
        awaitDeletion();
    }
}
