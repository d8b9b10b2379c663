package dev.bookpost.tests.upgrade;

import static dev.bookpost.tests.upgrade.ReleasedLosses.idsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.operations.ConsoleClient;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An outbox that version 0.11 wrote, in the service or the library. It was restored once, has announced that, and was stopped cleanly.
 * Its JSON file adds these fields to an email:
 *
 * <ul>
 *   <li>{@code open}: it is undelivered. One that is {@code settled} or has a {@code staleBounce} is not.
 *   <li>{@code resendAll}: Resend all sends it. If it {@code mayHaveArrived}, the box must be ticked.
 * </ul>
 */
abstract class Format11Contract extends ReleasedOutboxContract {

    @Test
    void the_emails_that_were_set_aside_can_be_requeued() throws IOException {
        startAndSendQueue();

        having("setAside").forEach(email -> submit(email, "do=requeue"));

        awaitQueue();
        assertSentExactly(having("queued", "setAside"));
        assertThat(host.sent())
                .map(email -> email.getId().substring(1, 37))
                .containsSubsequence(idsOf(having("group")));
    }

    @Test
    void exactly_the_open_losses_are_undelivered_and_a_bounce_keeps_its_words() throws IOException {
        startAndSendQueue();

        assertThat(listed("state=UNDELIVERED"))
                .hasSameElementsAs(idsOf(having("open")))
                .doesNotContainAnyElementsOf(idsOf(having("settled", "staleBounce")));
        assertThat(having("explanation")).singleElement().satisfies(email -> {
            assertThat(host.page(pageOf(email)))
                    .contains(email.path("explanation").asText());
            // The explanation's words implied the stored status, so only the filter uses it.
            assertThat(listed("state=UNDELIVERED&cause=" + email.path("status").asText()))
                    .contains(email.path("id").asText());
        });
    }

    @Test
    void the_kept_contents_can_be_sent_again() throws IOException {
        startAndSendQueue();

        having("kept").forEach(email -> submit(email, "do=copy"));

        awaitQueue();
        assertSentExactly(having("queued", "kept"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resend_all_sends_what_may_have_arrived_only_if_its_box_is_ticked(boolean ticksBox) throws IOException {
        startAndSendQueue();
        String box = ticksBox ? "&arrived=true" : "";

        host.post("/resend", ConsoleClient.hiddenFieldsOf(host.page("/resend")) + box);
        host.post("/mails", ConsoleClient.hiddenFieldsOf(host.post("/check", "do=requeue-all")) + box);

        awaitQueue();
        assertSentExactly(ticksBox ? having("queued", "resendAll", "mayHaveArrived") : having("queued", "resendAll"));
    }

    private void submit(JsonNode email, String action) {
        host.post(pageOf(email), ConsoleClient.hiddenFieldsOf(host.page(pageOf(email))) + "&" + action);
    }
}
