package dev.bookpost.tests.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FeedTest extends StudioFixture {
    private final String teacher = "T" + UUID.randomUUID();
    private final Person desk = STUDIO.person("Desk", Role.FRONT_DESK);

    private String feed(String fields) {
        return desk.client()
                .post("/api/feeds", "{" + fields + "}")
                .expect(201)
                .text("url")
                .replace("https://studio.example", "");
    }

    private static List<String> lines(String feed, String property) {
        return STUDIO.visitor
                .get(feed)
                .expect(200)
                .response()
                .body()
                .lines()
                .filter(line -> line.startsWith(property + ":"))
                .map(line -> line.substring(property.length() + 1))
                .toList();
    }

    /** Meets on Tuesdays at 16:00, which is hour 40. */
    private static UUID weeklyClass(String teacher) {
        return STUDIO.resource(
                "'capacity': 5, 'lengths': [60], 'hours': {'tue': '16:00-17:00'}, 'teacher': '" + teacher + "'");
    }

    @Test
    void a_teacher_gets_one_event_per_class_whether_or_not_it_is_booked() {
        UUID yoga = weeklyClass(teacher);
        String feed = feed("'scope': 'TEACHER', 'teacher': '" + teacher + "'");
        List<String> whileEmpty = lines(feed, "UID");
        book(STUDIO.member("One"), yoga, 40);
        book(STUDIO.member("Two"), yoga, 40);
        assertThat(lines(feed, "DTSTART")).hasSize(53).startsWith("20270302T160000Z", "20270309T160000Z");
        assertThat(lines(feed, "SUMMARY")).startsWith("Room · 2/5", "Room · 0/5");
        assertThat(lines(feed, "UID")).doesNotHaveDuplicates().isEqualTo(whileEmpty);
    }

    @Test
    void a_teacher_gets_private_lessons_and_substitutions_but_no_cancelled_class() {
        UUID yoga = weeklyClass("Regular " + teacher);
        book(STUDIO.member("Pupil"), STUDIO.resource("'teacher': '" + teacher + "'"), 60);
        desk.submit(classList(yoga, 40), "action=substitute", "teacher=" + teacher);
        STUDIO.useCases
                .bookings()
                .cancelAll(desk.member(), yoga, Slot.of(TestStudio.at(40 + WEEK), Duration.ofHours(1)), "Holiday");
        assertThat(lines(feed("'scope': 'TEACHER', 'teacher': '" + teacher + "'"), "SUMMARY"))
                .containsExactly("Room · 0/5", "Room · Pupil");
        assertThat(lines(feed("'scope': 'TEACHER', 'teacher': 'Regular " + teacher + "'"), "DTSTART"))
                .startsWith("20270316T160000Z");
    }

    @Test
    void a_staff_link_stays_revoked_when_its_owner_gets_a_role_again() {
        String studio = feed("'scope': 'STUDIO'");
        String personal = feed("'scope': 'MEMBER'");
        STUDIO.useCases.staff().assign(STUDIO.operator.member(), desk.email(), "", "viewer");
        STUDIO.visitor.get(studio).expect(200);
        STUDIO.useCases.staff().assign(STUDIO.operator.member(), desk.email(), "", "member");
        assertThat(values(desk.client(), "/api/feeds", "scope")).containsExactly("MEMBER");
        STUDIO.useCases.staff().assign(STUDIO.operator.member(), desk.email(), "", "front_desk");
        STUDIO.visitor.get(studio).expect(404);
        STUDIO.visitor.get(personal).expect(200);
    }

    @Test
    void a_link_whose_owner_was_demoted_by_an_earlier_release_stays_revoked() {
        String studio = feed("'scope': 'STUDIO'");
        STUDIO.db.execute("update member set role = 'MEMBER' where email = ?", desk.email());
        STUDIO.useCases.staff().assign(STUDIO.operator.member(), desk.email(), "", "front_desk");
        STUDIO.visitor.get(studio).expect(404);
    }
}
