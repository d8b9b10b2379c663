package dev.bookpost.tests.upgrade;

import static dev.bookpost.tests.upgrade.ReleasedLosses.idsOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * An outbox that version 0.12 wrote, in the service or the library. Providers and {@code recordBounce} have reported on its emails. Its
 * JSON file adds these fields to an email, and what they describe must not hold for an email without them:
 *
 * <ul>
 *   <li>{@code providerId}, {@code providerFailure} and {@code delivered}: what its provider said.
 *   <li>{@code bounce} and {@code explanation}: the type and status of its bounce, and the words that it starts with.
 *   <li>{@code open}: it is undelivered.
 *   <li>{@code suppressed} and {@code listed}: its address is on our suppression list, or on the provider's.
 * </ul>
 */
@NullMarked
abstract class Format12Contract extends ReleasedOutboxContract {

    @Test
    void what_the_providers_reported_is_kept() throws IOException {
        host = start();

        assertThat(having("providerId"))
                .allSatisfy(email -> assertThat(host.page(pageOf(email)))
                        .contains(
                                "<dd>" + email.path("provider").asText() + "</dd>",
                                "<code>" + email.path("providerId").asText() + "</code>"));
        assertThat(having("providerFailure"))
                .allSatisfy(email -> assertThat(textOf(email))
                        .contains(email.path("providerFailure").asText()));
        assertThat(showing("<strong>Delivered</strong>")).isEqualTo(having("delivered"));
    }

    @Test
    void each_bounce_keeps_its_type_status_and_words() throws IOException {
        host = start();
        // After a restore, the export adds these words to an earlier bounce.
        List<String> rows = host.page("/export?state=SENT")
                .replace("; may have arrived", "")
                .lines()
                .toList();

        assertThat(having("bounce"))
                .allSatisfy(email -> assertThat(rows)
                        .filteredOn(row -> row.contains(email.path("id").asText()))
                        .singleElement()
                        .asString()
                        .contains(",\"" + exportedBounce(email)));
        assertThat(rows)
                .filteredOn(row -> row.matches(".*,\"(HARD|SOFT|COMPLAINT).*"))
                .hasSameSizeAs(having("bounce"));
        assertThat(having("explanation"))
                .allSatisfy(email -> assertThat(textOf(email))
                        .contains(email.path("explanation").asText()));
    }

    private static String exportedBounce(JsonNode email) {
        String type = email.at("/bounce/type").asText().toUpperCase(Locale.ROOT);
        String bounce = (type + " " + email.at("/bounce/status").asText()).strip();
        return bounce
                + (email.has("explanation") ? "; " + email.path("explanation").asText() : "\"");
    }

    @Test
    void exactly_the_open_losses_are_undelivered() throws IOException {
        startAndSendQueue();

        assertThat(listed("state=UNDELIVERED")).hasSameElementsAs(idsOf(having("open")));
    }

    @Test
    void exactly_the_same_addresses_are_on_our_suppression_list_and_on_the_providers() throws IOException {
        host = start();
        String suppressions = host.page("/suppressions");

        assertThat(emails.valueStream()
                        .filter(email ->
                                suppressions.contains(email.path("recipient").asText())))
                .isEqualTo(having("suppressed"));
        assertThat(showing("provider’s own suppression list")).isEqualTo(having("listed"));
    }

    /** Returns the emails whose page has this text. */
    private List<JsonNode> showing(String text) {
        return emails.valueStream()
                .filter(email -> textOf(email).contains(text))
                .toList();
    }

    private String textOf(JsonNode email) {
        return host.page(pageOf(email)).replace("&#39;", "'");
    }
}
