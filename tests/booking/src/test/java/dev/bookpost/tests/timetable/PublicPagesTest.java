package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.ClockFixture;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a visitor sees of a workshop on Saturday 6 March, here and in a frame on the studio's own site. */
class PublicPagesTest extends ClockFixture {

    private static final int SATURDAY = 5 * 24 + 14;
    private static final String EMBED = "/timetable/embed";

    private final UUID workshop = STUDIO.resource("""
            'name': 'Clay & <glaze>', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'horizonDays': 30,
            'hours': {'sat': '14:00-15:00'}, 'firstDay': '2027-03-06', 'lastDay': '2027-03-06'""");

    private static String open(String path) {
        return STUDIO.visitor.get(path).response().body();
    }

    private static List<String> links(String page) {
        return Pattern.compile("<a [^>]*href[^>]*>")
                .matcher(page)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private void describe(String text) {
        edit(workshop, "'descriptions': {'en': '" + text + "'}");
    }

    @Test
    void the_home_page_says_that_a_workshop_is_full_and_links_to_its_waitlist() {
        book(ann, workshop, SATURDAY);
        book(bo, workshop, SATURDAY);

        assertThat(open("/"))
                .contains("Full", "Waitlist", "start=2027-03-06T14:00:00Z")
                .doesNotContain("No times available", "spots left");
        assertThat(open(choice(workshop, SATURDAY))).contains("Join the waitlist");
        assertThat(STUDIO.useCases.resources().offers())
                .allMatch(offer -> offer.next().isEmpty());

        edit(workshop, "'lastDay': '2027-03-13'");
        assertThat(open("/")).as("a free date comes first").contains("start=2027-03-13T14:00:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-04-10 | Booking opens at 14:00 on Thursday 11 March
            2028-04-08 | Booking opens at 14:00 on Thursday 9 March 2028
            2027-04-11 | No times available
            """)
    void the_home_page_and_the_timetable_say_when_booking_opens(String day, String text) {
        edit(workshop, "'firstDay': '%1$s', 'lastDay': '%1$s'".formatted(day));

        assertThat(open("/")).contains(text).doesNotContain("/book?");
        assertThat(open(EMBED + "?week=" + day)).contains(text.startsWith("No") ? "No classes" : text);
    }

    @Test
    void a_description_keeps_its_lines_and_stays_text_on_both_pages() {
        describe("Bring:\\n- an <b>apron</b>\\nPay at https://pay.example/a?b=1&c=2.");

        assertThat(List.of(open("/resources/" + workshop), open(choice(workshop, SATURDAY))))
                .allSatisfy(page -> assertThat(page)
                        .contains(
                                "Bring:\n- an &lt;b&gt;apron&lt;/b&gt;\nPay at <a href=\"https://pay.example/a?b=1&amp;c=2\"")
                        .contains(">https://pay.example/a?b=1&amp;c=2</a>.")
                        .doesNotContain("<b>apron"));
    }

    @Test
    void public_pages_have_the_tags_for_a_preview_and_private_ones_do_not() {
        describe("Two hours\\nof \\\"clay\\\"");

        assertThat(List.of("/", "/timetable", "/resources/" + workshop, choice(workshop, SATURDAY)))
                .allSatisfy(path -> assertThat(open(path))
                        .contains(
                                "og:title", "og:url\" content=\"https://studio.example" + path.replace("&", "&amp;")));
        assertThat(List.of(open("/resources/" + workshop), open(choice(workshop, SATURDAY))))
                .allSatisfy(page -> assertThat(page)
                        .contains("og:title\" content=\"Clay &amp; &lt;glaze>")
                        .contains("og:description\" content=\"Two hours of &#34;clay&#34;\""));
        assertThat(List.of(ann.page("/bookings/" + book(ann, workshop, SATURDAY)), DESK.page("/studio/week")))
                .noneMatch(page -> page.contains("og:"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "?week=2027-03-02&language=ko", "?week=soon&language=ko"})
    void the_framed_page_is_the_same_for_everyone_and_sets_no_cookie(String rest) {
        book(ann, workshop, SATURDAY);
        Client.Answer visitor = STUDIO.visitor.get(EMBED + rest);

        assertThat(List.of(
                        visitor,
                        ann.client().get(EMBED + rest),
                        OWNER.get(EMBED + rest),
                        Client.send(STUDIO.visitor.request(EMBED + rest).header("Cookie", "language=ko"))))
                .allSatisfy(answer -> {
                    assertThat(answer.status()).isEqualTo(rest.contains("soon") ? 400 : 200);
                    assertThat(answer.response().body())
                            .isEqualTo(visitor.response().body())
                            .doesNotContain("<form", "<header", "<script");
                    assertThat(answer.header("Set-Cookie")).isEmpty();
                    assertThat(answer.header("Content-Security-Policy"))
                            .contains("default-src 'none'")
                            .doesNotContain("frame-ancestors");
                    assertThat(links(answer.response().body()))
                            .isNotEmpty()
                            .allMatch(link -> link.contains("href=\"?week=") != link.contains("target=\"_blank\""));
                });
    }

    @Test
    void the_framed_page_keeps_its_language_in_its_links() {
        String page = open(EMBED + "?language=ko");

        assertThat(page).contains("lang=\"ko\"", "2자리 남음");
        assertThat(links(page)).hasSize(3).allMatch(link -> link.contains("language=ko"));
    }

    @Test
    void no_other_page_can_be_framed() {
        assertThat(List.of(
                        "/",
                        "/timetable",
                        "/timetable?embed=1",
                        "/timetable/embed/more",
                        "/timetable/embedded",
                        "/sign-in",
                        "/bookings",
                        "/account",
                        "/studio/week",
                        "/console",
                        "/docs",
                        "/api/timetable",
                        choice(workshop, SATURDAY)))
                .allSatisfy(path -> assertThat(OWNER.get(path).header("Content-Security-Policy"))
                        .as(path)
                        .contains("frame-ancestors 'none'"));
    }

    @Test
    void the_settings_page_has_the_html_to_paste() {
        assertThat(DESK.page("/studio/resources"))
                .contains("&lt;iframe src=\"https://studio.example/timetable/embed\"");
    }

    @Test
    void markup_around_an_address_makes_no_link_of_its_own() {
        describe("<a href=https://pay.example/2027봄>free</a>");
        String page = open("/resources/" + workshop);

        assertThat(links(page)).filteredOn(link -> link.contains("pay.example")).hasSize(1);
        assertThat(page).contains("<a href=\"https://pay.example/2027봄\"", ">https://pay.example/2027봄</a>");
    }
}
