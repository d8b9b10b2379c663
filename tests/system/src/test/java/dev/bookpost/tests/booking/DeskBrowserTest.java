package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.http.studio.pages.demo.InboxPages;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The desk in a real browser, with a real dispatcher and mail server. Every page on the way is checked with axe. */
@Tag("full")
@Tag("studio")
class DeskBrowserTest {
    private final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(3);
    private final String dayPage = "/studio/day?day=" + day;

    @AutoClose
    private final Inbox inbox = new Inbox();

    @AutoClose
    private final Bookpost service =
            Program.start(TestDatabase.createEmpty("desk_browser_" + System.nanoTime()), inbox, settings -> {
                settings.adminEmail = new EmailAddress("owner@mail.example");
                settings.adminPassword = "long enough";
                settings.throttleFactor = 100;
            });

    private final Client visitor = new Client("http://127.0.0.1:" + service.httpPort(), null);
    private final Client owner = new Client(
            visitor.url(),
            visitor.post("/api/sessions", "{'email': 'owner@mail.example', 'password': 'long enough'}")
                    .expect(201)
                    .text("token"));
    private final Chromium page = new Chromium(1280, true).as(owner);

    @Test
    void cancelling_a_class_leaves_exactly_the_people_whom_no_email_reached() throws IOException {
        String group = addClass("Reformer", "리포머", 18, 4);
        refuse("earlier@mail.example");
        book(group, 18, addMember("Bounced Earlier", "earlier@mail.example", "010-0000-0001"));
        book(group, 18, addMember("Bounces Now", "now@mail.example", "010-0000-0002"));
        book(group, 18, addMember("No Address", "", "010-0000-0003"));
        book(group, 18, addMember("Good Address", "good@mail.example", "010-0000-0004"));
        Eventually.until(() -> received("now@mail.example") == 2
                && received("good@mail.example") == 2
                && !owner.get("/api/suppressions").json().path("items").isEmpty());
        refuse("now@mail.example");

        assertThat(page.open(visitor, dayPage).press("Reformer").text())
                .containsSubsequence(
                        "2 people can’t be emailed", "Bounced Earlier · 010-0000-0001", "No Address · 010-0000-0003");
        page.save("calls-before");
        page.type("reason", "The teacher is ill").press("Cancel 4 bookings");
        Eventually.until(() -> received("good@mail.example") == 3
                && owner.get(dayPage).response().body().contains("3 people to call"));

        assertThat(page.open(visitor, dayPage).text())
                .contains("3 people to call", "010-0000-0001", "010-0000-0002", "010-0000-0003")
                .doesNotContain("Good Address");
        page.save("calls-day");
        assertThat(page.press("18:00 Cancelled").text()).contains("3 people to call");
        page.save("calls-class");
        assertThat(page.press("Mark as told: Bounces Now").text()).contains("2 people to call");
        page.open(visitor, dayPage).press("Mark as told: No Address");
        assertThat(page.press("Mark as told: Bounced Earlier").text()).doesNotContain("to call");
    }

    @Test
    void the_day_lists_twelve_classes_by_time_on_a_phone_and_a_desk_in_both_languages() throws IOException {
        List<String> english = List.of(
                "Morning yoga",
                "Reformer",
                "Barre",
                "Mat Pilates",
                "Prenatal yoga",
                "Stretching",
                "Reformer for beginners",
                "Kids’ ballet",
                "Core",
                "Aerial yoga",
                "Evening flow",
                "Meditation");
        List<String> korean = List.of(
                "아침 요가", "리포머", "바레", "매트 필라테스", "임산부 요가", "스트레칭", "리포머 입문", "어린이 발레", "코어", "플라잉 요가", "저녁 플로우", "명상");
        List<String> members =
                Stream.of("One", "Two").map(name -> addMember(name, "", "")).toList();
        for (int index = 11; index >= 0; index--) {
            String group = addClass(english.get(index), korean.get(index), 8 + index, index % 4 == 2 ? 2 : 8);
            for (String member : members.subList(0, index % 3)) {
                book(group, 8 + index, member);
            }
        }
        owner.post(
                        "/api/resources",
                        "{'names': {'en': 'Private lesson', 'ko': '개인 레슨'}, 'hours': " + hours("10:00-13:00") + "}")
                .expect(201);

        for (int width : List.of(390, 1280)) {
            Chromium window = new Chromium(width, true).as(owner);
            assertThat(window.open(visitor, dayPage + "&language=en").text()).containsSubsequence(english);
            window.save("day-en");
            assertThat(window.open(visitor, dayPage + "&language=ko").text()).containsSubsequence(korean);
            window.save("day-ko");
        }
    }

    private String addClass(String english, String korean, int hour, int capacity) {
        return owner.post("/api/resources", """
                {'names': {'en': '%s', 'ko': '%s'}, 'capacity': %d, 'lengths': [50], 'hours': %s, 'teacher': 'Teacher %d', 'room': 'Studio A'}""".formatted(
                                english, korean, capacity, hours("%1$02d:00-%1$02d:50".formatted(hour)), 1 + hour % 3))
                .expect(201)
                .text("id");
    }

    private String hours(String hours) {
        return "{'%s': '%s'}".formatted(OpeningHours.DAYS.get(day.getDayOfWeek().getValue() - 1), hours);
    }

    private String addMember(String name, String email, String phone) {
        return owner.post("/api/members", "{'name': '%s', 'email': '%s', 'phone': '%s'}".formatted(name, email, phone))
                .expect(201)
                .text("id");
    }

    private void book(String group, int hour, String member) {
        owner.post(
                        "/api/bookings",
                        "{'resourceId': '%1$s', 'memberId': '%2$s', 'start': '%3$sT%4$02d:00:00Z', 'end': '%3$sT%4$02d:50:00Z'}"
                                .formatted(group, member, day, hour))
                .expect(201);
    }

    private void refuse(String address) {
        inbox.toShow("").pretend().accept(InboxPages.Fault.REFUSES_ADDRESS, address);
    }

    private long received(String address) {
        return inbox.mails().stream()
                .filter(mail -> mail.recipient().equals(address))
                .count();
    }
}
