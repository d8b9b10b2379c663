package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.tests.bounces.DeliveryReports;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.providers.StandIn;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bounce's own explanation is kept, as short plain text, until erasure. That holds for SMTP and every provider, on every database. */
@Tag("slow")
@OnDatabases
class ExplanationContract extends BounceFixture {

    @ParameterizedTest
    @ValueSource(strings = {"smtp", "ses", "resend", "postmark"})
    void an_explanation_stays_short_text_and_is_erased(String source) throws IOException {
        String hostile =
                "=1+1 <script>x</script> \u001b[31m\u202e see https://shop.example/reset?token=s3cret or shop.example/s3cret ";
        String text = hostile + "very long ".repeat(source.equals("smtp") ? 100_000 : 50_000);
        UUID id = send(welcome(ANN));
        try (LogRecorder log = new LogRecorder("ROOT")) {
            if (source.equals("smtp")) {
                // Only the start of a part is read, so the code in the returned email is still found.
                bounce("5.2.2", text);
            } else {
                post(
                        source,
                        StandIn.Event.SOFT_BOUNCE,
                        json -> json.replace("mailbox full", text.replace("\u001b", "\\u001b")));
            }
            TestAlerts.of(database.store, alert -> {}, InstantSource.system()).checkAtExit();
            assertThat(log.messages())
                    .anyMatch(line -> line.contains("has bounced"))
                    .noneMatch(line -> line.contains("very long"));
        }

        assertThat(explanationOf(id))
                .contains("=1+1 &lt;script&gt;x&lt;/script&gt; [31m? see [link] or [link] very long")
                .hasSizeBetween(400, 520);
        assertThat(console.page("/export?state=SENT").lines().skip(1))
                .singleElement()
                .asString()
                .containsPattern(",\"SOFT 5.2.2; [ -~]{400,500}\"$");
        assertThat(database.dump()).doesNotContain("s3cret", DeliveryReports.RETURNED_TEXT);

        outbox.erase(ANN);
        assertThat(database.dump()).doesNotContain("very long");
    }

    @Test
    void erasure_finds_an_address_between_korean_words() throws IOException {
        UUID id = send(welcome(BOB));
        bounce("5.2.2", "552 수신자ann@mail.example의 용량 초과");

        outbox.erase(ANN);

        assertThat(explanationOf(id)).isEqualTo("552 수신자erased의 용량 초과");
    }

    @Test
    void erasure_removes_the_address_from_the_explanations_of_other_emails() throws IOException {
        UUID id = send(welcome(BOB));
        bounce("5.2.2", "552 <Ann@mail.example> and <joann@mail.example> are over quota");

        outbox.erase(ANN);

        assertThat(explanationOf(id)).isEqualTo("552 &lt;erased&gt; and &lt;joann@mail.example&gt; are over quota");
    }

    @Test
    void an_explanation_that_is_recorded_just_after_an_erasure_is_not_kept() {
        UUID id = send(welcome(ANN));
        outbox.erase(ANN);

        database.store
                .bounces()
                .add(List.of(new NewBounce(
                        id, BounceType.SOFT, "5.2.2", BounceDetails.of(ANN + " is over quota", false, false), true)));

        assertThat(database.dump()).doesNotContain(ANN);
    }
}
