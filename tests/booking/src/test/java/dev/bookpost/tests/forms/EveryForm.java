package dev.bookpost.tests.forms;

import static dev.bookpost.tests.forms.Stage.PASSWORD;
import static dev.bookpost.tests.forms.Stage.STUDIO;

import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Every form of the studio's pages. Add a new one to {@link EveryEdit} if it shows saved values and replaces them, and otherwise here.
 * {@code RepeatedFormsTest} fails until you do. If it does not send what it showed, {@code OutdatedFormsTest} also needs a reason in
 * {@link UnguardedForms}.
 */
final class EveryForm {
    /** A form of a template, filled in on a new stage. */
    record Case(String template, String name, Function<Stage, PageForm> open) {
        @Override
        public String toString() {
            return template + ": " + name;
        }
    }

    static final int NEXT_WEEK = 7 * 24 + 18;

    private EveryForm() {}

    static PageForm fill(PageForm form, String... changes) {
        return form.with(Stream.of(changes).filter(change -> !change.isEmpty()).toArray(String[]::new));
    }

    static List<Case> all() {
        Stream<Case> edits = EveryEdit.all().stream()
                .map(edit -> new Case(
                        edit.form().template(),
                        edit.form().name(),
                        s -> fill(edit.form().open().apply(s), edit.button(), EveryEdit.numbered(edit.first()))));
        return Stream.of(
                        edits,
                        accounts().stream(),
                        bookings().stream(),
                        desk().stream(),
                        classList().stream(),
                        members().stream(),
                        settings().stream())
                .flatMap(cases -> cases)
                .toList();
    }

    private static List<Case> accounts() {
        return List.of(
                new Case(
                        "signin",
                        "sign in",
                        s -> s.visitor("/sign-in", "forgot").with("email=" + s.ann.email(), PASSWORD)),
                new Case("signin", "sign up", s -> asNewcomer(s.visitor("/sign-in", "forgot"))),
                new Case(
                        "signin",
                        "forgot",
                        s -> s.visitor("/sign-in", "forgot").with("email=" + s.ann.email(), "forgot=1")),
                new Case("signout", "sign out", s -> s.member("/sign-out", "Sign out")),
                new Case("account", "sign out", s -> s.member("/account", "/sign-out")),
                new Case(
                        "part",
                        "password",
                        s -> s.member("/account", "newPassword")
                                .with("part=password", PASSWORD, "newPassword=something new")),
                new Case(
                        "part",
                        "email",
                        s -> s.member("/account", "email-password")
                                .with("part=email", PASSWORD, "email=" + TestStudio.newEmail())),
                new Case(
                        "part",
                        "erase",
                        s -> s.member("/account", "erase-password").with("part=erase", PASSWORD)),
                new Case("part", "other devices", s -> {
                    STUDIO.useCases.members().signIn(s.ann.email(), TestStudio.PASSWORD, "phone");
                    return s.member("/account", "value=\"logins\"").with("part=logins");
                }),
                new Case(
                        "otherlanguage",
                        "language",
                        s -> s.member("/bookings", "/language").with("locale=ko")),
                new Case(
                        "question",
                        "confirm",
                        s -> s.unconfirmed()
                                .visitor("/confirm?token=" + STUDIO.token(s.ann.email()), "password")
                                .with(PASSWORD)),
                new Case("question", "reset", s -> {
                    STUDIO.useCases.members().forgotPassword(s.ann.email(), null);
                    return s.visitor("/reset?token=" + STUDIO.token(s.ann.email()), "password")
                            .with("password=something new");
                }),
                new Case("question", "unsubscribe", s -> {
                    Token token = STUDIO.transactions.call(
                            tx -> tx.members().issue(s.ann.member(), Token.Purpose.UNSUBSCRIBE, null, TestStudio.NOW));
                    return s.visitor("/unsubscribe?token=" + token.text(), "button");
                }),
                new Case("newlink", "confirmation", s -> s.unconfirmed().member("/new-link", "about")),
                new Case("feeds", "create", s -> s.member("/calendars", "scope").with("scope=MEMBER")),
                new Case("feeds", "revoke", s -> {
                    STUDIO.useCases.feeds().create(null, s.desk.member(), "STUDIO", "");
                    return s.staff("/studio/calendars", "revoke").press("revoke");
                }));
    }

    private static List<Case> bookings() {
        return List.of(
                new Case("book", "book", s -> s.member(s.choice(18), "name=\"key\"")),
                new Case("book", "newcomer", s -> asNewcomer(s.visitor(s.choice(18), "name=\"key\""))),
                new Case("taken", "waitlist", s -> {
                    PageForm late = s.member(s.choice(18), "name=\"key\"");
                    List.of("Bo", "Cleo")
                            .forEach(name ->
                                    STUDIO.member(name).book(s.yoga, 18, 19).expect(201));
                    return late.in(late.send()).with("waitlist=1");
                }),
                new Case(
                        "courserest",
                        "other dates",
                        s -> s.course().member(s.book(), "name=\"course\"").press("course")),
                new Case(
                        "book",
                        "course",
                        s -> s.course().member(s.choice(18), "name=\"key\"").press("course")),
                new Case(
                        "book",
                        "newcomer's course",
                        s -> asNewcomer(
                                s.course().visitor(s.choice(18), "name=\"key\"").press("course"))),
                new Case("cancel", "leave a course", s -> {
                    PageForm all =
                            s.course().member(s.choice(18), "name=\"key\"").press("course");
                    all.send().expect(303);
                    String first = STUDIO.column("select id from booking order by starts_at")
                            .getFirst();
                    return s.member("/bookings/" + first + "/cancel", "lateDates")
                            .with("following=1");
                }),
                new Case("series", "weeks", s -> s.member(weekly(s), "weeks").with("weeks=3")),
                new Case("series", "skip", s -> {
                    List.of("Bo", "Cleo")
                            .forEach(name -> STUDIO.member(name)
                                    .book(s.yoga, NEXT_WEEK, NEXT_WEEK + 1)
                                    .expect(201));
                    PageForm all = s.member(weekly(s), "weeks").with("weeks=3");
                    return all.in(all.send()).with("skip=1");
                }),
                new Case("cancel", "cancel", s -> s.member(s.book() + "/cancel", "lateDates")),
                new Case(
                        "waitlist",
                        "leave",
                        s -> s.waiting().member("/bookings", "entry").with("action=leave")),
                new Case("booking", "accept", s -> {
                    String other = s.edit("'freeCancelHours': 24").waitBehindOthers();
                    s.desk.client()
                            .post("/api/bookings/" + other + "/cancel", "{}")
                            .expect(200);
                    String offer = s.ann.client()
                            .get("/api/bookings")
                            .json()
                            .at("/items/0/id")
                            .asText();
                    return s.member("/bookings/" + offer, "accept").with("accept=1");
                }));
    }

    private static List<Case> desk() {
        return List.of(
                new Case("booking", "resend", s -> s.staff(s.book(), "seenUpTo")),
                new Case(
                        "decide",
                        "approve",
                        s -> s.staff(s.edit("'approval': 'manual'").book(), "name=\"approve\"")
                                .with("approve=1")),
                new Case(
                        "decide",
                        "reject",
                        s -> s.staff(s.edit("'approval': 'manual'").book(), "name=\"reason\"")
                                .with("reason=Full")),
                new Case(
                        "call",
                        "book",
                        s -> s.staff("/studio/day", "name=\"who\"")
                                .with("who=" + s.ann.email(), "start=2027-03-01T18:00")),
                new Case("callrows", "told", s -> {
                    s.classList("&who=Walt", "walkIn").with("walkIn=1").send().expect(303);
                    s.classList("", "name=\"reason\"").with("reason=Ill").send().expect(303);
                    return s.staff("/studio/day", "entries");
                }));
    }

    private static List<Case> classList() {
        return List.of(
                new Case(
                        "classadd",
                        "by address",
                        s -> s.classList("", "type=\"search\"").with("who=" + s.ann.email())),
                new Case(
                        "classadd",
                        "a match",
                        s -> s.classList("&who=Ann", "name=\"member\"")
                                .with("member=" + s.ann.member().id())),
                new Case(
                        "classadd",
                        "walk-in",
                        s -> s.classList("&who=Walt", "walkIn").with("walkIn=1")),
                new Case("classadd", "a second seat", s -> {
                    PageForm add = s.booked().classList("", "type=\"search\"").with("who=" + s.ann.email());
                    return add.in(add.send(), "name=\"again\"").with("again=1");
                }),
                new Case(
                        "classcancel",
                        "cancel",
                        s -> s.booked().classList("", "name=\"reason\"").with("reason=Ill")),
                new Case(
                        "classnotheld",
                        "not held",
                        s -> s.booked().at(20).classList("", "name=\"reason\"").with("reason=Ill")),
                new Case(
                        "closedoffer",
                        "cancel",
                        s -> s.booked()
                                .edit("'closures': [{'from': '2027-03-01', 'to': '2027-03-01'}]")
                                .classList("", "cancelClosed")
                                .with("action=cancelClosed", "reason=Flood")),
                new Case("teachertimes", "close", s -> {
                    STUDIO.resource("'teacher': 'Kim', 'lengths': [60], 'hours': {'mon': '14:00-20:00'}");
                    s.classList("", "name=\"reason\"")
                            .with("reason=Ill", "empty=1")
                            .send()
                            .expect(303);
                    return s.classList("", "closeTimes").press("time").with("action=closeTimes", "reason=Ill");
                }));
    }

    private static List<Case> members() {
        return List.of(
                new Case(
                        "members",
                        "add",
                        s -> s.staff("/studio/members", "name=\"invite\"")
                                .with("name=Dan", "email=" + TestStudio.newEmail(), "invite=1")),
                new Case("memberpage", "invite", s -> {
                    STUDIO.db.execute(
                            "update member set password_hash = null where id = ?",
                            s.ann.member().id());
                    return s.memberPage("value=\"invite\"").with("action=invite");
                }),
                new Case(
                        "memberpage",
                        "erase",
                        s -> s.memberPage("value=\"erase\"").with("action=erase")),
                new Case(
                        "passform",
                        "issue",
                        s -> s.memberPage("value=\"issue\"").with("action=issue")),
                new Case(
                        "passedit",
                        "revoke",
                        s -> s.withPass("'visits': 10")
                                .memberPage("value=\"revoke\"")
                                .with("action=revoke")),
                new Case(
                        "staff",
                        "add",
                        s -> s.staff("/studio/staff", "type=\"radio\"").with("email=" + TestStudio.newEmail())),
                new Case(
                        "staff",
                        "remove",
                        s -> s.staff("/studio/staff", s.desk.email()).with("role=MEMBER")));
    }

    private static List<Case> settings() {
        return List.of(
                new Case(
                        "settings",
                        "new resource",
                        s -> s.staff("/studio/resources/new", "id=\"settings\"").with("names.en=Room")),
                new Case(
                        "leftbehind",
                        "move",
                        s -> s.booked().edit("'hours': {'mon': '19:00-20:00'}").settings("/moves")),
                new Case(
                        "newdetails",
                        "of a class",
                        s -> s.booked()
                                .edit("'locations': {'en': 'Annex'}")
                                .settings("/details")
                                .with("send=1")),
                new Case(
                        "newdetails",
                        "of all",
                        s -> s.booked()
                                .edit("'locations': {'en': 'Annex'}")
                                .staff("/studio/resources", "/studio/details")
                                .with("send=1")),
                new Case("resourcesettings", "carry passes", s -> {
                    s.edit("'requiresPass': true, 'lastDay': '2027-03-08'")
                            .withPass("'visits': 5, 'resourceIds': ['" + s.yoga + "']");
                    UUID next = s.addClass(", 'requiresPass': true, 'firstDay': '2027-03-15'");
                    return s.staff("/studio/resources/" + next, "/passes").with("from=" + s.yoga);
                }),
                new Case(
                        "brand",
                        "test email",
                        s -> s.staff("/studio/mails", "name=\"subject\"").with("do=test")),
                new Case(
                        "apiaccess",
                        "create",
                        s -> s.staff("/studio/api", "expiresAt").with("name=Site", PASSWORD)),
                new Case("apiaccess", "revoke", s -> {
                    STUDIO.apiToken(s.desk, "'role': 'viewer'");
                    return s.staff("/studio/api", "revoke").press("revoke");
                }),
                new Case(
                        "setup",
                        "class",
                        s -> s.staff("/setup/resource", "capacity").with("name=Pilates")),
                new Case("setup", "class with a warning", s -> {
                    PageForm form =
                            s.staff("/setup/resource", "capacity").with("name=Pilates", "hours.mon=18:00-19:30");
                    Client.Answer warned = form.send().expect(400);
                    return form.in(warned)
                            .with("accepted="
                                    + Browser.valueOf(
                                            "accepted", warned.response().body()));
                }),
                new Case(
                        "outbox/overview",
                        "pause",
                        s -> s.staff("/console", "value=\"pause\"").with("do=pause", "reason=Moving")));
    }

    private static PageForm asNewcomer(PageForm form) {
        return form.with("who=new", "name=Nia", "email=" + TestStudio.newEmail(), "newPassword=" + TestStudio.PASSWORD);
    }

    private static String weekly(Stage stage) {
        return stage.choice(18).replace("/book?", "/weekly?");
    }
}
