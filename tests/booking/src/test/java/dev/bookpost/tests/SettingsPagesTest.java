package dev.bookpost.tests;

import static dev.bookpost.tests.Program.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What operators set up on the pages, without any script. */
@Tag("slow")
class SettingsPagesTest {

    private static final String RESOURCES = "/studio/resources";
    private static final LocalDate MONDAY = LocalDate.ofInstant(at(7), ZoneId.of("Asia/Seoul"));

    /** What a browser sends: no box that is not ticked, and the first choice of a list. */
    private static final Pattern FIELD = Pattern.compile(
            "<input [^>]*?name=\"([^\"]+)\"[^>]*? value=\"([^\"]*)\" [acp]" // autocomplete, checked, placeholder
                    + "|<(?:textarea|select) [^>]*?name=\"([^\"]+)\"[^>]*>(?:\\s*<option>)?([^<]*)");

    private final Browser operator = staff("OPERATOR");

    @Test
    void an_owner_sets_up_a_class_and_members_can_book_exactly_its_free_times() {
        String[] fields = {
            "accepted=", "names.en=Yoga for twelve", "capacity=12", "lengths=50", "hours.mon=7-9:50, 18~20",
            "hours.tue=휴무", "hours.wed=０７：００－０８：００", "hours.thu=", "hours.fri="};
        String warning = fillIn(RESOURCES + "/new", fields);
        assertThat(warning).contains("Wednesday 07:00 ends at 07:50, not at 08:00");
        fields[0] += Browser.valueOf("accepted", warning);
        String saved = fillIn(RESOURCES + "/new", fields);
        assertThat(saved).contains("Saved.", "value=\"07:00-09:50, 18:00-20:00\"", "value=\"07:00-08:00\"");
        String path = operator.path().replaceFirst("\\?.*", "");
        String forMembers = path.replace("/studio", "");
        assertThat(freeTimes(forMembers)).containsExactly(at(7), at(8), at(9), at(18), at(19), at(55));

        Client member = Program.signUp(Program.newEmail());
        String id = path.substring(path.lastIndexOf('/') + 1);
        member.post("/api/bookings", Program.booking(id, Program.slot(55))).expect(201);
        assertThat(fillIn(path, "from=" + MONDAY.plusDays(2), "reason=Holiday & rest"))
                .contains("Saved", "Holiday &amp; rest", "Cancel 1 booking");
        assertThat(operator.open(path))
                .contains("Holiday &amp; rest", "1 booking overlaps this closure.")
                .contains("/studio/bookings?resource=" + id + "&amp;from=" + at(48) + "&amp;to=" + at(72));
        assertThat(freeTimes(forMembers)).containsExactly(at(7), at(8), at(9), at(18), at(19));

        String remove = operator.open(path).replaceFirst("(?s).* name=\"remove\" value=\"([^\"]+)\".*", "$1");
        assertThat(fillIn(path, "remove=" + remove)).doesNotContain("Holiday");
        assertThat(freeTimes(forMembers)).contains(at(55));

        assertThat(fillIn(path, "archived=true")).contains("value=\"true\" checked");
        assertThat(freeTimes(forMembers)).isEmpty();
        assertThat(operator.open(RESOURCES)).containsSubsequence("Practice room", "Yoga for twelve", "Archived");
    }

    @Test
    void a_mistake_is_named_with_its_field_and_loses_nothing() {
        String path = RESOURCES + "/" + Program.resource("박지훈 강사 개인 레슨");
        fillIn(path); // the page writes closed days, too
        String before = Browser.withoutRandomField(operator.open(path));
        String refused = fillIn(
                path, "names.en=<script>", "hours.fri=07:00-13:00, 21:00-14:00", "capacity=many", "lengths=95",
                "from=soon", "reason=Repairs", "holdTime=" + "9".repeat(10_000));
        assertThat(refused)
                .contains("Not saved yet.", "Fix these 4 fields:", "<a href=\"#hours.fri\">Friday, opening hours</a>")
                .contains("21:00 to 14:00 ends before it starts. Did you mean 07:00-13:00, 14:00-21:00?")
                .contains("value=\"07:00-13:00, 21:00-14:00\"", "value=\"many\"", "value=\"95\"")
                .contains("value=\"soon\"", "value=\"Repairs\"", "value=\"&lt;script>\"").doesNotContain("<script>");
        assertThat(Browser.withoutRandomField(operator.open(path))).isEqualTo(before);
        assertThat(fillIn(path)).contains("Saved.");
        assertThat(Browser.withoutRandomField(operator.open(path))).isEqualTo(before);
    }

    @Test
    void what_nobody_could_ever_book_is_refused_and_several_lengths_are_added_at_once() {
        String path = RESOURCES + "/" + Program.resource("박지훈 강사 개인 레슨");
        assertThat(fillIn(path, "noticeHours=1000", "horizonDays=1", "lengths=50, 80"))
                .contains("Enter 42 or more");
        assertThat(fillIn(path, "lengths=2")).contains("each from 5 to");
        assertThat(fillIn(path, "lengths=50", "lengths=90, 120")).contains("value=\"50, 90, 120\"");
        assertThat(fillIn(path, "lengths=50", "lengths=80")).contains("Saved.");
    }

    @Test
    void the_studio_has_its_own_words_and_holidays() {
        assertThat(fillIn(RESOURCES, "names.en= ", "names.ko= ", "privacyUrl=javascript:alert(1)", "phone=call me"))
                .contains("Fix these 3 fields:", "#privacyUrl").doesNotContain("href=\"javascript");
        Program.signUp(Program.newEmail())
                .post("/api/bookings", Program.booking(Program.resource("연습실"), Program.slot(84, 60))).expect(201);
        Object before = Program.DB.fetchValue("select to_jsonb(studio) from studio");
        try {
            LocalDate quiet = MONDAY.minusDays(1);
            fillIn(RESOURCES, "from=" + quiet);
            assertThat(fillIn(RESOURCES, "phone=02-1", "from=" + MONDAY, "to=" + MONDAY.plusDays(6)))
                    .contains("This time is closed", "Practice room");
            assertThat(operator.open(RESOURCES))
                    .contains("<span>02-1</span>", "this closure.", "?from=" + at(0) + "&amp;to=" + at(7 * 24))
                    .containsSubsequence("this closure.", "value=\"" + quiet);
            assertThat(freeTimes("/resources/" + Program.resource("왕초보 매트 필라테스"))).isEmpty();
        } finally {
            Program.DB.execute("update studio set phone = '02-000-1170', closures = '[]'");
        }
        assertThat(Program.DB.fetchValue("select to_jsonb(studio) from studio")).isEqualTo(before);
    }

    @Test
    void an_old_page_undoes_nothing_unseen_that_others_have_saved() {
        fillIn(RESOURCES + "/new", "names.en=0");
        String room = operator.path().replaceFirst("\\?.*", "");
        try {
            for (String field : List.of("phone", "names.en")) {
                String path = field.equals("phone") ? RESOURCES : room;
                String old = "seen=" + Browser.valueOf("seen", operator.open(path));
                fillIn(path, field + "=1");
                String asked = fillIn(path, old, field + "=2");
                assertThat(asked)
                        .contains("changed since you opened this page", "value=\"2\"").doesNotContain("Fix th");
                assertThat(operator.open(path)).contains("value=\"1\"").doesNotContain("value=\"2\"");
                assertThat(fillIn(path, "seen=" + Browser.valueOf("seen", asked), field + "=2"))
                        .contains("Saved.", "value=\"2\"");
            }
        } finally {
            Program.DB.execute("update studio set phone = '02-000-1170'");
        }
    }

    @Test
    void a_form_for_a_new_class_adds_one_however_often_it_is_sent_and_another_for_another_name() {
        String key = "key=" + Browser.valueOf("key", operator.open(RESOURCES + "/new"));
        fillIn(RESOURCES + "/new", key, "names.en=Twice");
        String path = operator.path();
        fillIn(RESOURCES + "/new", key, "names.en=Twice");
        assertThat(operator.path()).isEqualTo(path);
        assertThat(fillIn(RESOURCES + "/new", key, "names.en=After Back")).contains("value=\"After Back\"");
        assertThat(operator.open(path)).contains("value=\"Twice\"");
    }

    @Test
    void viewers_see_everything_and_change_nothing_and_members_see_nothing() {
        String path = RESOURCES + "/" + Program.resource("연습실");
        Browser viewer = staff("VIEWER");
        Browser member = staff("MEMBER");
        for (String page : List.of(RESOURCES, path)) {
            assertThat(Browser.withoutLanguageForm(viewer.open(page))).contains("Practice room", "Closures").doesNotContain("<form", "<button");
            assertThat(viewer.send(page, "names.en=Mine")).contains("You don’t have permission to do this.");
            assertThat(member.open(page)).contains("You don’t have permission to do this.");
            assertThat(new Browser().open(page)).contains("Welcome");
        }
    }

    private static Browser staff(String role) {
        String email = Program.newEmail();
        Program.staff(email, role);
        Browser browser = new Browser();
        browser.send("/sign-in", "who=known", "email=" + email, "password=long enough");
        return browser;
    }

    /** Sends the form of this page with everything that stands in it, but for what is changed. */
    private String fillIn(String path, String... changes) {
        Stream<String> rest = FIELD.matcher(operator.open(path)).results()
                .map(field -> field.group(1) != null
                        ? field.group(1) + "=" + field.group(2)
                        : field.group(3) + "=" + field.group(4))
                .filter(field -> Arrays.stream(changes).noneMatch(change -> nameOf(change).equals(nameOf(field))));
        return operator.send(path, Stream.concat(rest, Arrays.stream(changes)).toArray(String[]::new));
    }

    private static String nameOf(String field) {
        return field.substring(0, field.indexOf('='));
    }

    /** In the week of the test's Monday. */
    private static List<Instant> freeTimes(String path) {
        return Pattern.compile("start=([^&]+)&").matcher(new Browser().open(path + "?week=" + MONDAY)).results()
                .map(start -> Instant.parse(start.group(1)))
                .toList();
    }
}
