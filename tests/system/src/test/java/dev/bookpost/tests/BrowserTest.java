package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.studio.text.Texts;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people do at a real browser, which checks each page that opens: see {@link Chromium}. */
@Tag("slow")
class BrowserTest {

    private static final Client OPERATOR = Program.staff("browser-operator@mail.example", "OPERATOR");
    private static final String ROOM = Program.resource("연습실");
    private static final String WEEK = "?week=" + LocalDate.ofInstant(Program.at(12), ZoneOffset.UTC);

    private final String email = Program.newEmail();

    @ParameterizedTest
    @CsvSource({"en, 1280, true", "ko, 390, false"})
    void a_member_signs_up_books_moves_and_cancels(Locale language, int width, boolean scripts) {
        Texts words = new Texts(language);
        Chromium member = new Chromium(width, scripts).open("/sign-in?language=" + language)
                .press(words.get("sign-in.new"))
                .type("name", "Lee Min-ji").type("email", email).type("newPassword", "long enough")
                .press(words.get("sign-in.create"))
                .open("/resources/" + ROOM + WEEK).press("10:00")
                .press(words.get("book.AUTOMATIC", "10:00"));
        assertThat(member.text()).contains(words.get("look.CONFIRMED"), "10:00");

        member.press(words.get("booking.move")).press(words.get("resource.later")).press("18:00")
                .press(words.get("move.button"));
        assertThat(member.text()).contains(words.get("look.CONFIRMED"), "18:00");

        member.press(words.get("booking.cancel.CONFIRMED")).press(words.get("cancel.button.CONFIRMED"));
        assertThat(member.text()).contains(words.get("look.CANCELLED"));

        int moved = Program.mails(email, 4).get(2).number();
        member.open("/inbox?secret=" + Program.INBOX_SECRET).open("/inbox/" + moved);
        assertThat(member.text()).contains(words.get("booking-changed.more"), "18:00");
    }

    @Test
    void a_booking_shows_without_reloading_that_its_mails_have_left() {
        Client member = Program.signUp(email);
        Program.mails(email, 1);
        OPERATOR.post("/api/outbox/pause", "").expect(200);
        String booking = member.post("/api/bookings", Program.booking(ROOM, Program.slot(60, 60))).text("id");

        Chromium page = new Chromium(1280, true).as(member).open("/bookings/" + booking);
        String before = page.text();
        OPERATOR.post("/api/outbox/resume", "").expect(200);
        assertThat(before).contains("Confirmation\nOn its way");
        Eventually.until(() -> page.text().contains("Confirmation\nSent"));
    }

    @Test
    void who_comes_too_late_for_the_last_place_is_offered_others_and_loses_nothing() {
        Chromium slower = new Chromium(390, true)
                .open("/resources/" + ROOM + "/book?minutes=60&start=" + Program.at(62))
                .type("name", "Park Ji-won").type("email", email).type("newPassword", "long enough")
                .type("note", "My knee");
        Program.signUp(Program.newEmail())
                .post("/api/bookings", Program.booking(ROOM, Program.slot(62, 60))).expect(201);
        assertThat(slower.expecting(409).press("Book 14:00").text()).contains("14:00 was just taken", "Park Ji-won");
        assertThat(slower.press("15:00").text()).contains("Confirmed", "15:00 – 16:00", "My knee");
    }

    @Test
    void a_refusal_that_the_test_does_not_expect_is_reported() {
        Chromium page = new Chromium(1280, false);
        assertThatThrownBy(() -> page.open("/nowhere").open("/sign-in")).hasMessageContaining("status of 404");
    }

    @Test
    void everything_can_be_done_by_keyboard_and_the_focus_is_always_seen() {
        Chromium member = new Chromium(1280, true).expecting(404).open("/nowhere")
                .tabTo("Back to home").enter()
                .tabTo("Practice room").enter()
                .tabTo("14:00").enter()
                .tabTo("Name").write("Choi Soo-ah")
                .tabTo("Email").write(email)
                .tabTo("password").write("long enough")
                .tabTo("Book 14:00").enter();
        assertThat(member.text()).contains("Confirmed", "14:00 – 15:00");
    }

    @Test
    void when_clocks_change_at_night_each_time_that_exists_is_shown_once() {
        String room = "/resources/" + OPERATOR.post("/api/resources", """
                {'name': 'Night room', 'timeZone': 'Europe/Berlin', 'hours': {'sat': '22:00-06:00'}, 'lengths': [30]}
                """).expect(201).text("id");
        ZoneRules berlin = ZoneId.of("Europe/Berlin").getRules();
        ZoneOffsetTransition change = berlin.nextTransition(Program.at(0));
        for (int i = 0; i < 2; i++) {
            String week = new Chromium(1280, true)
                    .open(room + "?week=" + change.getDateTimeBefore().toLocalDate())
                    .text();
            if (change.isGap()) {
                assertThat(week).contains("01:30\n03:00").doesNotContain("02:");
            } else {
                assertThat(week).contains("01:30\n02:00 GMT+2\n02:30 GMT+2\n02:00 GMT+1\n02:30 GMT+1\n03:00");
            }
            change = berlin.nextTransition(change.getInstant());
        }
    }

    @Test
    void what_people_write_is_text_and_fits_on_every_page() {
        String hostile = "\"><script>alert(1)</script><img src=x onerror=alert(2)>" + "W".repeat(40);
        String texts = "{'en': '%s'}".formatted(hostile.replace("\"", "\\\""));
        String room = "/resources/" + OPERATOR.post("/api/resources", """
                {'names': %1$s, 'section': %1$s, 'descriptions': %1$s, 'locations': %1$s}
                """.formatted(texts)).expect(201).text("id");
        String studio = Program.NOBODY.get("/api/studio").json().toString();
        OPERATOR.send("PATCH", "/api/studio", """
                {'names': %1$s, 'intro': %1$s, 'address': %1$s}""".formatted(texts)).expect(200);
        try {
            Chromium member = new Chromium(390, true).open("/").open(room + WEEK).press("10:00")
                    .type("name", hostile).type("email", email).type("newPassword", "short").type("note", hostile)
                    .expecting(400).press("Book 10:00")
                    .type("newPassword", "long enough").press("Book 10:00");
            assertThat(member.text()).contains("Confirmed", "Note\n" + hostile);
            int confirmed = Program.mails(email, 2).getLast().number();
            member.open("/bookings").open("/account")
                    .open("/inbox?secret=" + Program.INBOX_SECRET).open("/inbox/" + confirmed);
            assertThat(member.text()).contains(hostile);
        } finally {
            OPERATOR.send("PATCH", "/api/studio", studio).expect(200);
        }
    }
}
