package dev.bookpost.tests.spring.sender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.mail.MailParseException;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMailMessage;

/** Headers give an email that goes through {@code JavaMailSender} the options of an {@code OutgoingEmail}. */
@Tag("slow")
class SpringOptionsTest extends SpringHost {

    private static final String BOB = "bob@mail.example";
    private static final String QUEUE_ONLY = "bookpost.outbox.dispatch=false";

    private MimeMessage withHeaders(List<String> recipients, String... headers) throws MessagingException {
        MimeMessage mime = context.getBean(JavaMailSender.class).createMimeMessage();
        message(recipients.toArray(String[]::new)).copyTo(new MimeMailMessage(mime));
        for (String header : headers) {
            mime.addHeader(header.split(": ", 2)[0], header.split(": ", 2)[1]);
        }
        return mime;
    }

    private void passTenMinutes() {
        db.execute("update bookpost.email_outbox set due_at = due_at - interval '10 min', expires_at = expires_at"
                + " - interval '10 min', next_attempt_at = next_attempt_at - interval '10 min'");
    }

    @Test
    void a_five_minute_code_expires_during_a_ten_minute_outage_and_the_email_beside_it_is_sent()
            throws MessagingException {
        JavaMailSender sender = start(QUEUE_ONLY);
        MailOutbox starters = context.getBean(MailOutbox.class);
        provider.answer("GREETING", "421 Unavailable");
        sender.send(withHeaders(List.of(ANN), "X-Bookpost-Expires-In: PT5M", "X-Bookpost-Reference: code"));
        sender.send(message(BOB));
        assertThat(starters.sendDue()).isZero();

        passTenMinutes();
        provider.script = (stage, argument) -> null;
        starters.sendDue();

        assertThat(provider.recipients()).containsExactly(BOB);
        assertThat(outbox.findByReference("code").getFirst().state()).isEqualTo(MailState.EXPIRED);
    }

    @Test
    void the_default_expiry_applies_to_a_message_without_its_own() throws MessagingException {
        JavaMailSender sender = start(QUEUE_ONLY, "bookpost.outbox.expire-after=5m");
        sender.send(message(ANN));
        sender.send(withHeaders(List.of(BOB), "X-Bookpost-Expires-In: 1h"));
        commit(welcome("eve@mail.example"));

        passTenMinutes();
        outbox.sendDue();

        assertThat(provider.recipients()).containsExactlyInAnyOrder(BOB, "eve@mail.example");
        for (String invalid : List.of("10", "3600", "0s", "500ms", "soon")) {
            assertThatThrownBy(() -> start("bookpost.outbox.expire-after=" + invalid), invalid)
                    .hasMessageContaining("expire-after");
        }
    }

    @Test
    void options_apply_to_every_recipient_and_reach_none() throws MessagingException {
        JavaMailSender sender = start(QUEUE_ONLY);
        MimeMessage mime = withHeaders(
                List.of(ANN, BOB),
                "X-Bookpost-Expires-In: 5m",
                "x-bookpost-kind: receipt",
                "X-Bookpost-Reference: =?UTF-8?B?7KO866y4?=\r\n 42",
                "X-Bookpost-Group: order:42",
                "X-Bookpost-Dedup-Key: receipt:42",
                "X-Bookpost-Bulk: true");

        sender.send(mime);
        sender.send(mime);

        assertThat(db.fetchValues("select concat_ws('|', kind, reference_text, group_key, bulk, expires_at > now())"
                        + " from bookpost.email_outbox"))
                .isEqualTo(List.of("receipt|주문 42|order:42|t|t", "receipt|주문 42|order:42|t|t"));
        outbox.sendDue();
        assertThat(provider.recipients()).containsExactlyInAnyOrder(ANN, BOB);
        assertThat(provider.accepted)
                .allSatisfy(sent -> assertThat(sent.source()).doesNotContainPattern("(?i)X-Bookpost-(?!Id:)"));
    }

    @Test
    void an_invalid_option_is_named_and_nothing_is_stored() throws MessagingException {
        JavaMailSender sender = start(QUEUE_ONLY);
        for (String invalid : List.of(
                "Expires-In: soon",
                "Expires-In: 300",
                "Expires-In: -5m",
                "Expires-In: 0s",
                "Expires-In: 99999999999999d",
                "Expires: 5m",
                "Bulk: yes",
                "Kind: ",
                "Group: twice",
                "Reference: " + "x".repeat(201))) {
            MimeMessage mime = withHeaders(List.of(ANN), "X-Bookpost-Group: one", "X-Bookpost-" + invalid);

            assertThatThrownBy(() -> sender.send(mime), invalid)
                    .isInstanceOf(MailParseException.class)
                    .hasMessageContaining("X-Bookpost-" + invalid.split(":", 2)[0]);
        }
        assertThat(outbox.stats().due()).isZero();
    }

    @Test
    void an_email_that_is_retried_for_days_shows_in_the_health_details() {
        provider.answer("RCPT", "552 5.2.2 Full");
        start(QUEUE_ONLY, "bookpost.outbox.retry-for=3d").send(message(ANN));
        context.getBean(MailOutbox.class).sendDue();
        passTenMinutes();
        db.execute("update bookpost.email_outbox set waiting_since = waiting_since - interval '10 min'");

        var health = awaitHealth(context);

        assertThat(health.getStatus().getCode()).isEqualTo("UP");
        assertThat(health.getDetails()).containsEntry("delayed", 1);
    }

    @Test
    void retry_for_cannot_be_combined_with_counting_all_failures() {
        assertThatThrownBy(() -> start("bookpost.outbox.retry-for=3d", "bookpost.outbox.count-all-failures=true"))
                .hasStackTraceContaining("contradict each other");
    }
}
