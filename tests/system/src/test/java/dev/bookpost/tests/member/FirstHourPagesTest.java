package dev.bookpost.tests.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link FirstHourTest} does not meet, because it appears only when something goes wrong. */
@Tag("full")
@Tag("studio")
class FirstHourPagesTest {
    @TempDir
    Path directory;

    private TestStudio studio;
    private Texts texts;
    private Chromium page;

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void each_problem_is_explained_on_a_phone(String language) throws IOException {
        texts = new Texts(Locale.of(language));
        try (TestStudio opened =
                new TestStudio("first_hour_pages_" + language, Clock.fixed(TestStudio.NOW, ZoneOffset.UTC), 1, true)) {
            studio = opened;
            studio.db.execute("update resource set archived = true");
            UUID lesson = studio.resource(
                    "'name': 'Private lesson', 'lengths': [60], 'hours': {'tue': '14:00-18:00'}, 'teacher': 'Yu-na'");
            UUID group = studio.resource(
                    "'name': 'Reformer', 'capacity': 4, 'lengths': [60], 'hours': {'tue': '16:00-17:00, 19:00-20:00'}, 'teacher': 'Yu-na'");
            confirmTooLate(lesson);
            resetPassword();
            page = phone().as(studio.operator.client());
            importPassesThatNothingUses();
            enterStartWithoutEnd();
            cancelForIllTeacher(group, lesson);
            findSeatFreeAfterConfirming();
            signUpWithoutPass();
        }
    }

    private void confirmTooLate(UUID lesson) throws IOException {
        page = phone().open(
                        studio.visitor, "/resources/%s/book?minutes=60&start=%s".formatted(lesson, TestStudio.at(39)));
        page.type("name", "Zoe")
                .type("email", "zoe@mail.example")
                .type("newPassword", TestStudio.PASSWORD)
                .enter();
        String link = "/confirm?token=" + studio.token("zoe@mail.example");
        studio.db.execute("update booking set hold_until = created_at");
        studio.transactions.run(studio.useCases.approvals()::expireHolds);

        page = phone().open(studio.visitor, link)
                .type("password", TestStudio.PASSWORD)
                .press(texts.get("confirm.button"));
        shows("expired", texts.get("booking.FAILED.HOLD_EXPIRED"), texts.get("booking.retry"));
    }

    private void resetPassword() throws IOException {
        studio.useCases.members().forgotPassword("zoe@mail.example", null);
        page = phone().open(studio.visitor, "/reset?token=" + studio.token("zoe@mail.example"));
        shows("reset", texts.get("reset.text"));
        page.type("password", "another password").press(texts.get("reset.button"));
        shows("reset-done", texts.get("reset.done"), texts.get("nav.bookings"));
    }

    private void importPassesThatNothingUses() throws IOException {
        Path file = Files.writeString(directory.resolve("members.csv"), "Name,Remaining visits\nAnn,7\n");
        page.open(studio.visitor, "/studio/members/import")
                .type("file", file.toString())
                .press(texts.get("texts.preview"));
        shows("idle-passes", texts.get("import.idle", 1));
    }

    private void enterStartWithoutEnd() throws IOException {
        page.pressInNavigation(texts.get("nav.resources"));
        shows("classes", texts.get("settings.title"));
        page.press("Reformer").type("lengths", "50").type("hours.mon", "6:30pm");
        page.expecting(400).enter();
        shows("advice", texts.get("fault.hours.session", "18:30-19:20"));
    }

    private void cancelForIllTeacher(UUID group, UUID lesson) throws IOException {
        Person member = studio.member("Regular");
        member.book(group, 40, 41).expect(201);
        member.book(lesson, 38, 39).expect(201);
        page.open(studio.visitor, "/studio/day?day=2027-03-02")
                .press("Reformer")
                .type("reason", "The teacher is ill");
        page.press(texts.get("group.cancel.button", 1));
        shows("teacher", texts.get("absence.title", "Yu-na"), texts.get("absence.bookings", 1));

        page.type("absence-reason", "The teacher is ill");
        assertThat(page.press(texts.get("absence.close")).text()).contains(texts.get("done.timesClosed"));
        assertThat(member.book(lesson, 40, 41).problem()).isEqualTo("outside-hours");
    }

    private void findSeatFreeAfterConfirming() throws IOException {
        UUID room = studio.resource("'capacity': 1");
        String early = studio.member("Early").book(room, 40, 41).expect(201).text("id");
        fillInSignUp(room, "noa@mail.example").enter();
        studio.operator.client().post("/api/bookings/" + early + "/cancel", "").expect(200);

        page = phone().open(studio.visitor, "/confirm?token=" + studio.token("noa@mail.example"));
        shows("waitlist-choice", texts.get("confirm.waitlist"));
        page.type("password", TestStudio.PASSWORD).press(texts.get("confirm.button"));
        shows("not-joined", texts.get("confirm.notJoined"));
    }

    private void signUpWithoutPass() throws IOException {
        UUID room = studio.resource("'capacity': 2");
        page = fillInSignUp(room, "mia@mail.example");
        studio.operator
                .client()
                .send("PATCH", "/api/resources/" + room, "{'requiresPass': true}")
                .expect(200);
        page.expecting(409).enter();
        shows("no-pass", texts.get("book.pass.none"), texts.get("unconfirmed.sent"), "mia@mail.example");
    }

    private Chromium fillInSignUp(UUID resource, String address) {
        return phone().open(
                        studio.visitor, "/resources/%s/book?minutes=60&start=%s".formatted(resource, TestStudio.at(40)))
                .type("name", "Guest")
                .type("email", address)
                .type("newPassword", TestStudio.PASSWORD);
    }

    private Chromium phone() {
        return new Chromium(390, true).speaking(texts.locale().getLanguage());
    }

    private void shows(String name, String... expected) throws IOException {
        assertThat(page.text()).as(name).contains(expected);
        page.save("first-hour-" + name + "-" + texts.locale());
    }
}
