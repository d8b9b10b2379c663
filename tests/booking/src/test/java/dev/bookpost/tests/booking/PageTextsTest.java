package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.memberdirectory.ImportBrowser;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pages and emails say what their reader needs to know. */
class PageTextsTest extends StudioFixture {
    private final String name = "Barre " + UUID.randomUUID();
    private final UUID group = STUDIO.resource(
            "'name': '%s', 'capacity': 2, 'lengths': [60], 'hours': {'tue': '16:00-17:00'}, 'room': 'Loft %1$s'"
                    .formatted(name));
    private final Person member = STUDIO.member("Reader");

    /** Returns the link that shows this class on a timetable. */
    private String entry(String page) {
        return Stream.of(page.split("<a "))
                .map(link -> link.split("</a>", 2)[0])
                .filter(link -> link.contains(name))
                .collect(Collectors.joining());
    }

    @Test
    void the_timetable_marks_own_bookings_and_keeps_cancelled_classes() {
        String id = book(member, group, 40);
        assertThat(entry(member.page("/timetable"))).contains("Your booking", "/bookings/" + id);
        assertThat(entry(STUDIO.member("Other").page("/timetable"))).contains("1 left");
        STUDIO.operator.submit(classList(group, 40), "reason=Ill");
        assertThat(entry(member.page("/timetable"))).contains("Cancelled").doesNotContain("href");
        assertThat(entry(STUDIO.operator.page("/studio/week"))).contains("Cancelled");
    }

    @Test
    void booking_emails_name_the_class_the_room_and_the_last_day_of_the_pass() {
        edit(group, "'requiresPass': true");
        issue(member, "'visits': 5, 'validUntil': '2027-06-30'");
        assertThat(member.page("/resources/" + group + "/weekly?start=" + TestStudio.at(40)))
                .contains("Each date uses 1 visit", "5 visits left");
        book(member, group, 40);
        member.client()
                .post("/api/series", request(group, 40 + WEEK, "'weeks': 2"))
                .expect(201);
        for (String kind : List.of("booking-confirmed", "series-booked")) {
            assertThat(QueuedEmails.of(STUDIO, member, kind).getFirst().getSubject())
                    .contains(name);
            assertThat(email(member, kind)).contains("Loft", "30 June 2027");
        }
    }

    @Test
    void a_request_carries_its_note_and_a_rejection_claims_no_booking() {
        edit(group, "'approval': 'manual'");
        String id = member.client()
                .post("/api/bookings", request(group, 40, "'note': 'Bad knee <b>'"))
                .expect(201)
                .text("id");
        assertThat(QueuedEmails.compose(STUDIO.db.fetchSingle(
                                "select * from email_outbox where kind = 'booking-to-approve' and reference = ?::uuid",
                                id))
                        .getHTMLText())
                .contains("Bad knee &lt;b&gt;");
        act(STUDIO.operator, id, "reject").expect(200);
        assertThat(email(member, "booking-failed"))
                .contains("Declined: ")
                .doesNotContain("Ended", "you have a booking");
    }

    @Test
    void an_imported_member_who_tries_to_sign_in_gets_a_link() {
        String email = TestStudio.newEmail();
        new ImportBrowser(OWNER, "Name,Email\nAnn," + email).save();
        assertThat(new Browser(STUDIO.visitor).send("/sign-in", "who=known", "email=" + email, "password=a guess"))
                .contains("emailed you a link")
                .doesNotContain("Incorrect");
        assertThat(STUDIO.token(email)).isNotEmpty();
    }

    @Test
    void korean_text_names_any_time_zone_in_korean() {
        edit(group, "'timeZone': 'America/Los_Angeles'");
        assertThat(new Browser(STUDIO.visitor).open("/resources/" + group + "?language=ko"))
                .contains("태평양 시간")
                .doesNotContain("Los Angeles", "시간 시간");
    }

    @Test
    void a_form_error_takes_the_focus_and_headings_have_text() {
        String page =
                STUDIO.operator.submit("/studio/members/" + member.member().id(), "action=issue", "visits=0");
        assertThat(page).containsPattern("<input id=\"visits\"[^>]* autofocus").contains("<h3>Issue a pass</h3>");
        assertThat(member.page("/")).doesNotContain("<h2></h2>");
    }

    @Test
    void a_test_email_without_a_reply_is_not_called_rejected() {
        ProviderCheck dropped = new ProviderCheck(
                new RelayCheck.Result(RelayCheck.Finding.OTHER, new Reply(0, "Connection reset")), null, null);
        assertThat(new Texts(Locale.ENGLISH).get(dropped.adviceKey(), "mail.example"))
                .contains("without a reply");
    }

    @Test
    void the_studios_feed_has_one_event_for_each_class() {
        book(member, group, 40);
        book(STUDIO.member("Other"), group, 40);
        Person desk = STUDIO.person("Desk", Role.FRONT_DESK);
        String feed = desk.client()
                .post("/api/feeds", "{'scope': 'STUDIO'}")
                .text("url")
                .replace("https://studio.example", "");
        assertThat(desk.page(feed)).containsOnlyOnce(name + " · 2/2").doesNotContain(name + " · Reader");
    }

    @Test
    void the_console_offers_no_subject_search_for_emails_that_keep_no_subject() {
        assertThat(STUDIO.operator.page("/console/mails?q=nothing"))
                .contains("name=\"q\"")
                .doesNotContain("name=\"subject\"", "subject=", "keep-subjects");
    }
}
