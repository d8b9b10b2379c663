package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Yoga ends on 16 March, and next term's class has the same name. */
class NextTermTest extends ClockFixture {
    private final UUID old = yoga("'tue': '18:00-19:00'");
    private final UUID next = yoga("'wed': '18:00-19:00'");

    @BeforeEach
    void setTheDays() {
        edit(old, "'lastDay': '2027-03-16'");
        edit(next, "'firstDay': '2027-03-17'");
    }

    private static Person withPassFor(String name, UUID resource, String more) {
        Person person = STUDIO.member(name);
        OWNER.post(passesOf(person), "{'visits': 5, 'resourceIds': ['" + resource + "']" + more + "}")
                .expect(201);
        return person;
    }

    private static List<String> validFor(Person person) {
        return OWNER.get(passesOf(person))
                .json()
                .at("/items/0/resourceIds")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    @Test
    void lists_tell_them_apart_by_their_days() {
        Person cleo = withPassFor("Cleo", old, "");
        assertThat(List.of(DESK.page("/studio/day"), DESK.page("/studio/month")))
                .allSatisfy(page -> assertThat(page).contains("Yoga (Until 16 March)", "Yoga (From 17 March)"));
        assertThat(cleo.page("/bookings")).contains("Yoga (Until 16 March)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void an_exported_pass_is_imported_for_the_same_class(String language) {
        Person cleo = withPassFor("Cleo", next, "");
        String csv = exportIn(language);
        assertThat(csv).contains("2027-03-17");
        replacePassByImport(cleo, csv);
        assertThat(validFor(cleo)).containsExactly(next.toString());
    }

    @Test
    void one_action_makes_the_old_passes_valid_for_the_new_class() {
        UUID massage = STUDIO.resource("'name': 'Massage'");
        Person cleo = withPassFor("Cleo", old, "");
        Person expired = withPassFor("Dan", old, ", 'validUntil': '2027-02-28'");
        Person other = withPassFor("Eve", massage, "");
        String settings = "/studio/resources/" + next;
        assertThat(DESK.page(settings)).contains("1 pass is valid for Yoga (Until 16 March), but not for this class");
        assertThat(DESK.page("/studio/resources/" + old)).doesNotContain("not for this class");
        ann.submit(settings + "/passes", "from=" + old);
        assertThat(validFor(cleo)).hasSize(1);

        assertThat(List.of(
                        DESK.submit(settings + "/passes", "from=" + old),
                        DESK.submit(settings + "/passes", "from=" + old)))
                .allSatisfy(page -> assertThat(page)
                        .contains("This class was added to the passes")
                        .doesNotContain("not for this class"));
        assertThat(validFor(cleo)).containsExactly(old.toString(), next.toString());
        assertThat(validFor(expired)).containsExactly(old.toString());
        assertThat(validFor(other)).containsExactly(massage.toString());
        assertThat(validFor(ann)).isEmpty();
        book(cleo, next, 66 + 2 * WEEK);
    }

    @Test
    void the_offer_and_its_result_name_the_passes_that_end_before_the_class_starts() {
        Person cleo = withPassFor("Cleo", old, ", 'validUntil': '2027-03-16'");
        withPassFor("Dan", old, ", 'validUntil': '2027-03-17'");
        String settings = "/studio/resources/" + next;

        assertThat(List.of(DESK.page(settings), DESK.submit(settings + "/passes", "from=" + old)))
                .allSatisfy(page -> assertThat(page)
                        .contains("1 pass ends before this class starts on Wednesday 17 March", "later last day")
                        .contains("/studio/members/" + cleo.member().id())
                        .doesNotContain(">Dan<", "are valid for this class"));

        STUDIO.db.execute("update member_pass set valid_until = '2027-04-30'");
        assertThat(DESK.page(settings)).doesNotContain("before this class starts");
        book(cleo, next, 66 + 2 * WEEK);
    }

    @ParameterizedTest
    @CsvSource({"en, thu, Thu 18:00-19:00", "ko, thu, 목 18:00-19:00", "en, wed, #"})
    void an_export_tells_apart_two_classes_with_the_same_name_and_term(String language, String day, String told) {
        UUID twin = yoga("'" + day + "': '18:00-19:00'");
        edit(twin, "'firstDay': '2027-03-17'");
        Person cleo = withPassFor("Cleo", twin, "");
        String csv = exportIn(language);

        replacePassByImport(cleo, csv);

        assertThat(validFor(cleo)).containsExactly(twin.toString());
        assertThat(csv).contains(told);
    }

    private static String exportIn(String language) {
        OWNER.send("PATCH", "/api/members/" + DESK.member().id(), "{'locale': '" + language + "'}")
                .expect(200);
        String csv = Client.send(OWNER.request("/api/members/export").header("Accept-Language", language))
                .expect(200)
                .response()
                .body();
        OWNER.send("PATCH", "/api/members/" + DESK.member().id(), "{'locale': 'en'}")
                .expect(200);
        return csv;
    }

    private static void replacePassByImport(Person person, String csv) {
        STUDIO.db.execute(
                "delete from member_pass where member_id = ?", person.member().id());
        Client.send(OWNER.request("/api/members/import")
                        .header("Content-Type", "text/csv")
                        .POST(BodyPublishers.ofString(csv)))
                .expect(200);
    }
}
