package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.Program;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's email can hold a live link in any form, so it cannot be masked as our own emails are. */
class EmailContentsTest {

    private static final String LINK = "https://app.example/reset/s3cret";

    private final String id = Program.DB
            .fetchValue(
                    "select outbox_enqueue(?, ?, ?, ?, kind => 'booking-reminder', due_at => now() + interval '1 day')",
                    Program.newEmail(),
                    LINK,
                    LINK,
                    LINK)
            .toString();
    private final String email = "/api/outbox/" + id;
    private final String page = "/console/mails/" + id;
    private final List<String> previews = List.of(
            email + "/preview", email + "/preview?part=text", email + "/preview?part=source", page + "/preview");

    @AfterEach
    void delete() {
        Program.DB.execute("delete from email_outbox where id = ?::uuid", id);
    }

    @Test
    void operators_see_the_contents() {
        Client operator = Program.staff(Program.newEmail(), "OPERATOR");
        previews.forEach(path ->
                assertThat(operator.get(path).response().body()).as(path).contains(LINK));
        assertThat(operator.get(email).json().path("payload").toString()).contains(LINK);
        assertThat(operator.get(page).response().body()).contains("<iframe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"VIEWER", "FRONT_DESK"})
    void other_staff_see_only_what_happened_to_the_email(String role) {
        Client staff = Program.staff(Program.newEmail(), role);
        previews.forEach(path -> staff.get(path).expect(403));
        for (String path : List.of(email, page, "/api/outbox", "/console/mails")) {
            assertThat(staff.get(path).expect(200).response().body())
                    .as(path)
                    .contains(id)
                    .doesNotContain("s3cret");
        }
        assertThat(staff.get(page).response().body()).contains("Only operators").doesNotContain("<iframe");
    }
}
