package dev.bookpost.tests.resend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.bounces.DeliveryReports;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.Webhook;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a restore, Resend all repeats no email that may have arrived, on every database. */
@OnDatabases(slowOn = Dbms.H2)
class RestoredLossContract extends ResendFixture {

    private boolean isPostgres() {
        return database.url.startsWith("jdbc:postgresql");
    }

    private void setRestoredAt(Instant time) {
        boolean isPostgres = isPostgres();
        String value = "null";
        if (time != null) {
            value = isPostgres ? "'" + time + "'" : "" + ChronoUnit.MICROS.between(Instant.EPOCH, time);
        }
        String table = isPostgres ? "bookpost.outbox_control" : "bookpost_control";
        Jdbc.query(database.pool, "update " + table + " set restored_at = " + value);
    }

    private void restore() {
        database.passTime(Duration.ofHours(2));
        setRestoredAt(Instant.now().minus(Duration.ofHours(1)));
    }

    @AfterEach
    void forgetRestore() {
        setRestoredAt(null);
    }

    /** Returns an email of yesterday that is dead and may have been sent, like one that a restore has set aside. */
    private Mail setAside() {
        outbox = builder().holdUncertain("receipt").build();
        gateway.answerWith(mail -> new SendOutcome.Rejected(new Reply(0, "No reply"), null, false, true));
        send(welcome(ANN).kind("receipt"));
        gateway.answerWith(mail -> new SendOutcome.Delivered(new Reply(250, "250 OK"), false));
        database.backdate("enqueued_at", Duration.ofDays(1));
        return gateway.given().getLast();
    }

    private void sendAgain(Mail email) {
        assertThat(outbox.requeue(email.id())).isTrue();
        assertThat(deliver()).hasSize(1);
    }

    private static String dated(Duration ago) {
        return DateTimeFormatter.RFC_1123_DATE_TIME.format(
                        Instant.now().minus(ago).atOffset(ZoneOffset.ofHours(9))) + " (KST)";
    }

    private boolean readBounce(Mail email, String status, String date) {
        try {
            return outbox.readBounce(new SequenceInputStream(
                    new ByteArrayInputStream(("Date: " + date + "\n").getBytes(UTF_8)),
                    DeliveryReports.about(email, ANN, status, "552 No")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"before", "during", "after"})
    void a_bounce_of_an_earlier_attempt_does_not_undo_a_later_delivery(String whenRead) {
        Mail email = setAside();
        String date = dated(Duration.ofHours(2));
        if (whenRead.equals("before")) {
            assertThat(readBounce(email, "5.2.2", date)).isTrue();
        } else if (whenRead.equals("during")) {
            gateway.answerWith(mail -> {
                readBounce(email, "5.2.2", date);
                return new SendOutcome.Delivered(new Reply(250, "250 OK"), false);
            });
        }

        sendAgain(email);

        assertThat(readBounce(email, "5.2.2", date)).isEqualTo(whenRead.equals("after"));
        assertThat(status(email.id()).bounced()).isFalse();
        assertThat(losses.undelivered()).isEmpty();
        assertThat(console.page("/export")).doesNotContain("5.2.2", "552 No", "may have arrived");
        assertThat(losses.ask("do=resend-all")).contains("Nothing to resend");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_bounce_of_the_later_attempt_still_opens_the_loss(boolean isBeforeTheResult) {
        Mail email = setAside();
        String earlier = dated(Duration.ofHours(2));
        String later = dated(Duration.ofHours(-1));
        readBounce(email, "5.2.2", earlier);
        gateway.answerWith(mail -> {
            if (isBeforeTheResult) {
                readBounce(email, "5.7.26", later);
            }
            return new SendOutcome.Delivered(new Reply(250, "250 OK"), false);
        });
        sendAgain(email);

        assertThat(readBounce(email, "5.7.26", later)).isEqualTo(!isBeforeTheResult);

        assertThat(readBounce(email, "5.2.2", earlier)).isFalse();
        assertThat(status(email.id()).bounce().status()).isEqualTo("5.7.26");
        assertThat(losses.undelivered()).containsExactly(email.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "yesterday", "Mon, 4 Jan 2016 09:00:00", "Mon, 4 Jan 2016 09:00:00 +0000"})
    void a_bounce_without_a_usable_date_is_a_loss_that_may_have_arrived(String date) {
        Mail email = setAside();
        readBounce(email, "5.2.2", dated(Duration.ofHours(2)));
        sendAgain(email);

        assertThat(readBounce(email, "5.2.2", date)).isTrue();

        assertThat(readBounce(email, "5.2.2", date)).isFalse();
        assertThat(losses.undelivered()).containsExactly(email.id());
        assertThat(losses.run("do=resend-all")).contains("1 was skipped: The email may have arrived");
    }

    @Test
    void a_late_report_is_judged_by_when_its_server_got_the_email() throws IOException {
        Mail email = setAside();
        sendAgain(email);
        String report = new String(
                        DeliveryReports.about(email, ANN, "4.4.7", "Gave up").readAllBytes(), UTF_8)
                .replace(
                        "Original-Recipient",
                        "Arrival-Date: " + dated(Duration.ofHours(20)) + "\n\nOriginal-Recipient");

        assertThat(outbox.readBounce(
                        new ByteArrayInputStream(("Date: " + dated(Duration.ZERO) + "\n" + report).getBytes(UTF_8))))
                .isTrue();

        assertThat(losses.undelivered()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"earlier-id", "last-id"})
    void an_early_event_is_about_an_earlier_attempt_only_if_it_has_another_id(String providerId) {
        Mail email = setAside();
        sendAgain(email);
        Jdbc.query(database.pool, "delete from bookpost" + (isPostgres() ? ".email_delivery" : "_delivery"));
        database.store.call(tx -> {
            tx.deliveries().merge(Map.of(email.id(), new Delivery("resend", "last-id", null, null)));
            return true;
        });
        String tag = new TrackingCode(email.id(), email.trackingId()).text().replace('.', '_');

        try (StandIn resend = StandIn.of("resend");
                JdbcMailOutbox receiver = TestOutboxes.builderFor(database.store)
                        .url(resend.url())
                        .from("hello@shop.example")
                        .build()) {
            String json = resend.eventJson(
                            StandIn.Event.SOFT_BOUNCE,
                            new StandIn.Email(providerId, ANN, tag),
                            Instant.now().minus(Duration.ofHours(2)))
                    .toString();
            Webhook request = resend.sign(json, Instant.now());
            assertThat(receiver.receiveWebhook("resend", request::header, new ByteArrayInputStream(request.bytes())))
                    .isEqualTo(200);
        }

        assertThat(database.store.bounces().count(BounceType.SOFT)).isOne();
        assertThat(status(email.id()).bounced()).isEqualTo(providerId.equals("last-id"));
    }

    @Test
    void a_wrong_date_hides_no_bounce_of_an_email_that_was_sent_once() {
        commit(welcome(ANN));
        database.backdate("enqueued_at", Duration.ofDays(1));
        deliver();
        Mail email = gateway.given().getLast();

        readBounce(email, "5.2.2", dated(Duration.ofHours(9)));

        assertThat(losses.undelivered()).containsExactly(email.id());
    }

    @Test
    void a_bounce_of_an_email_that_the_backup_has_as_sent_may_have_arrived() {
        UUID known = bounced(welcome(ANN).subject("known"));
        UUID readLater = send(welcome(BOB).subject("read later"));
        UUID arrived = send(welcome(BOB).subject("arrived"));
        restore();
        bounce(readLater);
        UUID fresh = bounced(welcome(BOB).subject("new"));

        assertThat(console.page("/export").lines().filter(row -> row.contains("may have arrived")))
                .map(row -> UUID.fromString(row.substring(1, 37)))
                .containsExactlyInAnyOrder(known, readLater);
        assertThat(console.page("/mails/" + known)).contains("May have arrived", "restored from a backup");
        assertThat(console.page("/mails/" + fresh) + console.page("/mails/" + arrived))
                .doesNotContain("ay have arrived");
        String question = losses.ask("do=resend-all");
        assertThat(question).contains("2 may have arrived already");
        losses.confirm(question, "");
        assertThat(deliver()).containsExactly("new");

        losses.confirm(losses.ask("do=resend-all"), "arrived=true");
        assertThat(deliver()).containsExactly("known", "read later");
    }

    @Test
    void an_email_that_the_backup_has_as_dead_may_have_arrived_and_keeps_its_reason() {
        UUID old = commit(welcome(ANN).subject("old"));
        database.giveUpAll();
        UUID queued = commit(welcome(BOB).subject("queued"));
        restore();
        die(queued);
        die(commit(welcome(BOB).subject("new")));

        assertThat(overview()).containsOnlyOnce("may have arrived").contains("1 may have arrived", "dead-GIVEN_UP");
        assertThat(console.page("/mails?state=DEAD")).containsOnlyOnce("May have arrived");
        assertThat(console.page("/export?state=DEAD")).containsOnlyOnce("may have arrived");
        assertThat(console.page("/mails/" + old))
                .contains("restored from a backup")
                .doesNotContain("no reply");
        String question = losses.ask("do=requeue-all");
        assertThat(question).contains("2 will be sent now", "1 may have arrived");
        losses.confirm(question, "");
        assertThat(deliver()).containsExactlyInAnyOrder("queued", "new");

        losses.confirm(losses.ask("do=requeue-all"), "arrived=true");
        assertThat(deliver()).containsExactly("old");
    }
}
