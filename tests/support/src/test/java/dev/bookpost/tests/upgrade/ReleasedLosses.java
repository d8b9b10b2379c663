package dev.bookpost.tests.upgrade;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Compares a console with the losses that version 0.10 stored. The service and the library describe them with the same fields:
 *
 * <ul>
 *   <li>{@code cause}: the email is an open loss, with this key in the console's filter. No other email is open.
 *   <li>{@code dismissed}: it is not open, but can still be copied.
 *   <li>{@code explanation}: what the console quotes from its bounce.
 *   <li>{@code listedUnlike}: the provider has listed its address, which is its only difference from this other email.
 *   <li>{@code copyOf}: it is a {@code test}, a {@code correction}, a {@code bulk} copy, or a copy that was {@code discarded}.
 *   <li>{@code queued}: it must be sent to its {@code recipient}, with the text in {@code mentions}.
 *   <li>{@code resendAll}: Resend all delivers it, to {@code resentTo} if that is set.
 *   <li>{@code mayHaveArrived}: Resend all delivers it only if the box is ticked.
 * </ul>
 *
 * @param console returns the page at a path below the console's own, such as {@code /mails}
 */
record ReleasedLosses(JsonNode emails, UnaryOperator<String> console) {

    private static final String ADDRESS_IS_LISTED = "clear it from your email provider’s own suppression list";
    private static final String SUPPRESSION_IS_LISTED = "It is on your provider’s own list";
    private static final String REPLACED = "A later copy has taken this email’s place";

    /** Fails if no email has the field, so that a misspelled name cannot make a test pass. */
    List<JsonNode> having(String field) {
        List<JsonNode> found =
                emails.valueStream().filter(email -> email.has(field)).toList();
        assertThat(found).as("emails with %s", field).isNotEmpty();
        return found;
    }

    static List<String> idsOf(List<JsonNode> emails) {
        return emails.stream().map(email -> email.path("id").asText()).toList();
    }

    void assertOpenByCause() {
        assertThat(open("")).containsExactlyInAnyOrderElementsOf(idsOf(having("cause")));
        having("cause").stream()
                .collect(groupingBy(email -> email.path("cause").asText()))
                .forEach((cause, expected) -> assertThat(open("&cause=" + cause))
                        .as(cause)
                        .containsExactlyInAnyOrderElementsOf(idsOf(expected)));
    }

    void assertExplanationsAndDismissals() {
        assertThat(having("explanation"))
                .allSatisfy(email -> assertThat(page(email, "id"))
                        .contains(email.path("explanation").asText()));
        assertThat(having("dismissed"))
                .allSatisfy(email -> assertThat(page(email, "id")).contains("Dismissed by an operator"));
    }

    void assertListedAddresses() {
        assertThat(having("listedUnlike")).hasSize(2).allSatisfy(email -> {
            assertThat(page(email, "id")).contains(ADDRESS_IS_LISTED);
            assertThat(page(email, "listedUnlike")).doesNotContain(ADDRESS_IS_LISTED);
        });
        assertThat(having("listedUnlike"))
                .filteredOn(email -> email.path("cause").asText().equals("HARD"))
                .singleElement()
                .satisfies(email -> {
                    assertThat(suppressionOf(email)).contains(SUPPRESSION_IS_LISTED);
                    assertThat(suppressionOf(find(email.path("listedUnlike")))).doesNotContain(SUPPRESSION_IS_LISTED);
                });
    }

    void assertOnlyRepairsReplaceTheirOriginals() {
        List<String> open = open("");
        for (JsonNode copy : having("copyOf")) {
            String original = copy.path("copyOf").asText();
            boolean repairs = !copy.has("test") && !copy.has("discarded");

            assertThat(page(copy, "id"))
                    .contains(
                            copy.has("test") ? "This email is a copy for another address." : "This email is a copy.",
                            "/mails/" + original);
            assertThat(page(copy, "copyOf"))
                    .contains("/mails/" + copy.path("id").asText());
            assertThat(page(copy, "copyOf").contains(REPLACED))
                    .as("replaced by %s", copy)
                    .isEqualTo(repairs);
            assertThat(open.contains(original)).as("open after %s", copy).isEqualTo(!repairs);
        }
    }

    /** Takes the Message-IDs in the order in which one connection sent them. */
    void assertUrgentEmailOvertookBulkCopies(List<String> messageIds) {
        List<String> queued = idsOf(having("queued"));
        List<String> sent = messageIds.stream()
                .flatMap(messageId -> queued.stream().filter(messageId::contains))
                .toList();
        String urgent = idsOf(having("urgent")).getFirst();

        assertThat(idsOf(having("bulk")))
                .filteredOn(queued::contains)
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(copy -> assertThat(sent).containsSubsequence(urgent, copy));
    }

    private List<String> open(String filter) {
        return console.apply("/export?state=UNDELIVERED" + filter)
                .lines()
                .skip(1)
                .map(row -> row.substring(1, row.indexOf('"', 1)))
                .toList();
    }

    /** Returns the page of the email whose id is in this field. */
    private String page(JsonNode email, String field) {
        String id = email.required(field).asText();
        String page = console.apply("/mails/" + id);
        assertThat(page).contains("<code>" + id + "</code>");
        return page;
    }

    private String suppressionOf(JsonNode email) {
        String address = email.path("recipient").asText();
        String page = console.apply("/suppressions?q=" + address);
        assertThat(page).contains(address + "</a>");
        return page;
    }

    private JsonNode find(JsonNode id) {
        return emails.valueStream()
                .filter(email -> email.path("id").equals(id))
                .findFirst()
                .orElseThrow();
    }
}
