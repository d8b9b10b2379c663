package dev.bookpost.tests.forms;

import static dev.bookpost.tests.forms.EveryForm.NEXT_WEEK;
import static dev.bookpost.tests.forms.Stage.STUDIO;

import dev.bookpost.tests.forms.EveryForm.Case;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/** Every form that shows saved values and replaces them. {@link EveryForm} has the others. */
final class EveryEdit {
    /**
     * A form that two people open and save. Each {@code #} in what they type becomes a new number.
     *
     * @param told what the second is told about the first one's change
     */
    record Edit(Case form, String button, String first, String second, String told) {
        @Override
        public String toString() {
            return form.toString();
        }
    }

    private static final String COLLEAGUE = "colleague@mail.example";
    private static final AtomicInteger NUMBERS = new AtomicInteger(10);

    private EveryEdit() {}

    static String numbered(String text) {
        return text.replace("#", String.valueOf(NUMBERS.incrementAndGet()));
    }

    static List<Edit> all() {
        return Stream.of(memberEdits(), settingsEdits(), otherStudioEdits(), bookingEdits())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Edit> memberEdits() {
        return List.of(
                edit(
                        "part",
                        "profile",
                        s -> s.member("/account", "value=\"profile\""),
                        "part=profile",
                        "phone=010-1",
                        "name=Anne",
                        "Phone changed to: 010-1"),
                edit(
                        "part",
                        "reminders",
                        s -> s.member("/account", "value=\"reminders\""),
                        "part=reminders",
                        "reminders=",
                        "",
                        "changed to: Off"),
                edit(
                        "memberpage",
                        "profile",
                        s -> s.memberPage("value=\"save\""),
                        "action=save",
                        "locale=ko",
                        "phone=010-2",
                        "changed to: 한국어"),
                edit(
                        "passedit",
                        "terms",
                        s -> s.withPass("'visits': 10").memberPage("value=\"edit\""),
                        "action=edit",
                        "visits=20",
                        "validUntil=2027-12-31",
                        "Total visits changed to: 20"),
                edit(
                        "staff",
                        "role",
                        EveryEdit::staffRole,
                        "email=" + COLLEAGUE,
                        "role=OPERATOR",
                        "role=FRONT_DESK",
                        "colleague (Operator)"));
    }

    private static List<Edit> settingsEdits() {
        return List.of(
                edit(
                        "settings",
                        "studio",
                        s -> s.staff("/studio/resources", "id=\"settings\""),
                        "",
                        "phone=02-#",
                        "intro.en=Hello #",
                        "Phone changed to: 02-"),
                edit(
                        "settings",
                        "resource",
                        s -> s.settings("id=\"settings\""),
                        "",
                        "requiresPass=true",
                        "capacity=5",
                        "Requires a pass changed to: On"),
                edit(
                        "settings",
                        "course",
                        s -> s.course().settings("id=\"settings\""),
                        "",
                        "course=",
                        "capacity=5",
                        "This is a course changed to: Off"),
                edit(
                        "settings",
                        "time zone of the studio",
                        s -> s.staff("/studio/resources", "id=\"settings\""),
                        "",
                        "timeZone=Asia/Seoul",
                        "phone=02-#",
                        "changed to: Asia/Seoul"),
                edit(
                        "settings",
                        "time zone of a class",
                        s -> s.settings("id=\"settings\""),
                        "",
                        "timeZone=Asia/Seoul",
                        "capacity=5",
                        "changed to: Asia/Seoul"));
    }

    private static List<Edit> otherStudioEdits() {
        return List.of(
                edit(
                        "setup",
                        "studio",
                        s -> s.staff("/setup/studio", "name=\"address\""),
                        "timeZone=UTC",
                        "name=First #",
                        "name=Second #",
                        "Name changed to: First"),
                edit(
                        "brand",
                        "words",
                        s -> s.staff("/studio/mails", "name=\"subject\""),
                        "do=save",
                        "subject=Booked #",
                        "second=See you #",
                        "Subject changed to: Booked"),
                edit(
                        "brand",
                        "look",
                        s -> s.staff("/studio/mails", "name=\"colour\""),
                        "do=look",
                        "footer.en=Bye #",
                        "footer.ko=안녕 #",
                        "changed to: Bye"),
                edit(
                        "notifications",
                        "topics",
                        s -> s.staff("/studio/notifications", "name=\"topics\""),
                        "",
                        "topics=APPROVAL_REQUESTS",
                        "",
                        "changed to: Approval requests"));
    }

    private static List<Edit> bookingEdits() {
        return List.of(
                edit(
                        "group",
                        "substitute",
                        s -> s.booked().classList("", "value=\"substitute\""),
                        "action=substitute",
                        "teacher=Lee",
                        "teacher=Park",
                        "Teacher changed to: Lee"),
                edit(
                        "attendance",
                        "mark",
                        s -> s.booked().at(18).classList("", "name=\"mark\""),
                        "",
                        "mark=PRESENT",
                        "mark=NO_SHOW",
                        "changed to: Present"),
                edit("endtime", "end", EveryEdit::endTime, "", "minutes=90", "minutes=30", "19:30"),
                edit(
                        "book",
                        "move",
                        s -> s.member(s.choice(NEXT_WEEK) + "&move=" + id(s.book()), "lateDates"),
                        "",
                        "start=2027-03-15T18:00:00Z",
                        "",
                        "15 March"),
                edit(
                        "resource",
                        "move by staff",
                        EveryEdit::directMove,
                        "memberAsked=",
                        "start=2027-03-15T18:00:00Z",
                        "",
                        "15 March"));
    }

    private static Edit edit(
            String template,
            String name,
            Function<Stage, PageForm> open,
            String button,
            String first,
            String second,
            String told) {
        return new Edit(new Case(template, name, open), button, first, second, told);
    }

    private static String id(String bookingPage) {
        return bookingPage.substring("/bookings/".length());
    }

    private static PageForm endTime(Stage stage) {
        UUID room = STUDIO.resource("'capacity': 1");
        String booking = stage.ann.book(room, 18, 19).expect(201).text("id");
        return stage.at(18).staff("/bookings/" + booking + "/end", "minutes");
    }

    private static PageForm directMove(Stage stage) {
        String move = "&move=" + id(stage.book());
        return stage.staff("/resources/" + stage.yoga + "?direct=1" + move, "lateDates")
                .sentTo(stage.choice(NEXT_WEEK) + move);
    }

    private static PageForm staffRole(Stage stage) {
        STUDIO.db.execute("delete from member where email = ?", COLLEAGUE);
        return stage.staff("/studio/staff", "type=\"radio\"");
    }
}
