package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.booking.MoveOptions;
import dev.bookpost.application.studio.calendar.CalendarFeeds;
import dev.bookpost.application.studio.member.Accounts;
import dev.bookpost.application.studio.member.Members;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Staff and API tokens that vouch for an address with {@code emailConfirmed}. */
@Tag("slow")
class EmailConfirmedTest {

    @AutoClose
    private static final TestStudio STUDIO =
            new TestStudio("email_confirmed", Clock.fixed(TestStudio.NOW, ZoneOffset.UTC), 1_000, true);

    private static final Members MEMBERS = STUDIO.useCases.members();
    private static final Profile SAM = new Profile("Sam", null, null, null, null);
    private static final Client DESK = STUDIO.person("Desk", Role.FRONT_DESK).client();

    /** The refusal is zero for a caller who may confirm addresses. */
    private record Caller(String name, Client client, int refusal) {}

    private static final List<Caller> CALLERS = List.of(
            new Caller("visitor", STUDIO.visitor, 401),
            new Caller("member", STUDIO.member("Ann").client(), 403),
            new Caller("viewer", STUDIO.person("Vi", Role.VIEWER).client(), 403),
            new Caller("viewer token", STUDIO.apiToken(STUDIO.operator, "'role': 'viewer'"), 403),
            new Caller("desk", DESK, 0),
            new Caller("desk token", STUDIO.apiToken(STUDIO.operator, "'role': 'front_desk'"), 0),
            new Caller("operator", STUDIO.operator.client(), 0),
            new Caller("operator token", STUDIO.apiToken(STUDIO.operator, "'role': 'operator'"), 0));

    @ParameterizedTest
    @CsvSource({
        "new,           200, 200",
        "invited,       200, 200",
        "no address,    400, 200",
        "unconfirmed,   200, 403",
        "confirmed,     200, 403",
        "staff,         403, 403",
        "invited staff, 403, 403",
        "deleted,       404, 404"
    })
    void each_caller_against_each_account(String kind, int withSameAddress, int withNewAddress) {
        for (Caller caller : CALLERS) {
            Member member = account(kind);
            check(caller, member, member.emailText(), withSameAddress);
            check(caller, account(kind), TestStudio.newEmail(), withNewAddress);
        }
    }

    private static void check(Caller caller, Member member, String email, int statusIfAllowed) {
        List<String> before = stored(member);
        Answer answer = patch(caller.client(), member, verified(email));
        assertThat(answer.status())
                .as(caller.name())
                .isEqualTo(caller.refusal() == 0 ? statusIfAllowed : caller.refusal());
        if (answer.status() != 200 || member.hasConfirmed(new EmailAddress(email))) {
            assertThat(stored(member)).as(caller.name()).isEqualTo(before);
        } else {
            assertThat(STUDIO.column("select email from member where id = ? and email_confirmed", member.id()))
                    .containsExactly(email);
            assertThat(STUDIO.column("select purpose from member_token where member_id = ?", member.id()))
                    .isEmpty();
            assertThat(queued(email)).isEmpty();
            signIn(email, TestStudio.PASSWORD).expect(401);
        }
    }

    @Test
    void only_the_desk_adds_a_confirmed_member_and_nobody_is_invited() {
        for (Caller caller : CALLERS) {
            String email = TestStudio.newEmail();
            String body = "{'name': 'Una', " + verified(email) + "}";
            caller.client()
                    .post("/api/members", body.replace("}", ", 'password': 'long enough'}"))
                    .expect(400);
            caller.client().post("/api/members", body.replace("true", "false")).expect(400);
            Answer answer = caller.client().post("/api/members", body);
            if (caller.refusal() == 0) {
                assertThat(answer.expect(201).text("emailConfirmed")).isEqualTo("true");
                caller.client().post("/api/members", body).expect(409);
            } else {
                answer.expect(caller.refusal() == 401 ? 400 : 403);
            }
            assertThat(queued(email)).isEmpty();
        }
    }

    @Test
    void it_is_refused_when_false_for_a_taken_address_and_for_oneself() {
        patch(DESK, account("confirmed"), "'emailConfirmed': false").expect(400);
        patch(DESK, account("invited"), verified(STUDIO.operator.email())).expect(409);
        Person sam = signedIn(account("unconfirmed"));
        patch(sam.client(), sam.member(), "'emailConfirmed': true").expect(403);
        sam.client()
                .send("PATCH", "/api/members/me", "{'emailConfirmed': true}")
                .expect(400);
    }

    @Test
    void a_stranger_who_signed_up_with_her_address_loses_access_and_she_can_reset_the_password() {
        Person sam = signedIn(account("unconfirmed"));
        UUID id = sam.member().id();
        UUID room = STUDIO.resource("'capacity': 1");
        String correction = TestStudio.newEmail();
        STUDIO.useCases.accounts().changeEmail(sam.member(), correction, TestStudio.PASSWORD);
        String link = STUDIO.token(correction);
        MEMBERS.forgotPassword(sam.email(), null);
        String held = sam.book(room, 40, 41).expect(201).text("id");
        STUDIO.db.execute("insert into calendar_feed values (?, sha256('feed'), ?, 'MEMBER', '')", id, id);
        STUDIO.db.execute(
                "insert into waitlist_request (member_id, resource_id, starts_at, ends_at, note)"
                        + " select member_id, resource_id, starts_at, ends_at, '' from booking where member_id = ?",
                id);

        patch(DESK, sam.member(), "'name': 'Una', 'emailConfirmed': true").expect(200);

        sam.client().get("/api/bookings").expect(401);
        signIn(sam.email(), TestStudio.PASSWORD).expect(401);
        STUDIO.visitor
                .post("/api/members/confirm", "{'token': '" + link + "', 'currentPassword': 'long enough'}")
                .expect(400);
        assertThat(STUDIO.column("select owner_id from calendar_feed union select member_id from waitlist_request"))
                .isEmpty();
        assertThat(queued(correction)).isEmpty();
        assertThat(queued(sam.email())).containsExactly("booking-confirmed");
        assertThat(QueuedEmails.of(STUDIO, sam, "booking-confirmed").getFirst().getPlainText())
                .contains("Una");
        assertThat(DESK.get("/api/bookings/" + held).text("status")).isEqualTo("CONFIRMED");
        MEMBERS.forgotPassword(sam.email(), null);
        MEMBERS.resetPassword(STUDIO.token(sam.email()), "her own password");
        signIn(sam.email(), "her own password").expect(201);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password", "address", "deletion", "sign-in"})
    void a_change_that_is_checking_the_old_password_meanwhile_is_refused(String change) {
        Member sam = account("unconfirmed");
        Passwords interrupted = new Passwords() {
            @Override
            public String hash(String password) {
                return password;
            }

            @Override
            public boolean match(String password, String hash) {
                patch(DESK, sam, "'emailConfirmed': true").expect(200);
                return password.equals(hash);
            }
        };
        Accounts accounts =
                new Accounts(STUDIO.transactions, MEMBERS.approvals().reminders(), interrupted, MEMBERS.clock());
        assertThatThrownBy(() -> {
                    switch (change) {
                        case "password" -> accounts.changePassword(sam, "", TestStudio.PASSWORD, "still known to Sam");
                        case "address" -> accounts.changeEmail(sam, TestStudio.newEmail(), TestStudio.PASSWORD);
                        case "sign-in" ->
                            new Members(STUDIO.transactions, MEMBERS.approvals(), interrupted, MEMBERS.clock())
                                    .signIn(sam.emailText(), TestStudio.PASSWORD, "test");
                        default -> accounts.erase(sam, TestStudio.PASSWORD);
                    }
                })
                .isInstanceOf(Refusal.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"feed", "profile", "waitlist", "book", "move", "accept", "cancel"})
    void a_request_that_was_authenticated_before_the_confirmation_is_refused(String request) {
        Member sam = account("unconfirmed");
        UUID room = STUDIO.resource("'capacity': 1");
        STUDIO.member("Ann").book(room, 42, 43).expect(201);
        UUID held = UUID.fromString(signedIn(sam).book(room, 40, 41).text("id"));
        Slot full = new Slot(TestStudio.at(42), TestStudio.at(43));
        Slot free = new Slot(TestStudio.at(38), TestStudio.at(39));
        Bookings bookings = STUDIO.useCases.bookings();
        patch(DESK, sam, "'emailConfirmed': true").expect(200);

        assertThatThrownBy(() -> {
                    switch (request) {
                        case "feed" ->
                            new CalendarFeeds(STUDIO.transactions, MEMBERS.clock()).create(null, sam, "MEMBER", "");
                        case "profile" -> STUDIO.useCases.accounts().change(sam, SAM);
                        case "waitlist" -> STUDIO.useCases.waitlists().joinOnceConfirmed(sam, room, full, "");
                        case "book" -> bookings.book(sam, new Bookings.Wish(room, sam.id(), free, "", null, true));
                        case "move" -> bookings.reschedule(sam, held, free, MoveOptions.of(ChangeConsent.of(false)));
                        case "accept" -> STUDIO.useCases.waitlists().accept(sam, held);
                        default -> bookings.cancel(sam, held, null, null, ChangeConsent.of(false));
                    }
                })
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.code()).isEqualTo(Refusal.Code.UNAUTHENTICATED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"confirmed by link", "former staff"})
    void a_member_whose_password_was_revoked_is_kept_and_can_choose_another(String kind) {
        Member member = account(kind);
        STUDIO.db.execute("update member set created_at = '2020-01-01' where id = ?", member.id());
        STUDIO.useCases.accounts().forget();
        signIn(member.emailText(), TestStudio.PASSWORD).expect(401);

        String link = (member.emailConfirmed() ? "/reset" : "/confirm") + "?token=" + STUDIO.token(member.emailText());
        new Browser(STUDIO.visitor).send(link, "password=her own password");
        signIn(member.emailText(), "her own password").expect(201);
    }

    @ParameterizedTest
    @ValueSource(strings = {"new", "unconfirmed"})
    void the_desk_can_invite_a_confirmed_member_until_she_has_a_password(String kind) {
        Member member = account(kind);
        patch(DESK, member, "'emailConfirmed': true").expect(200);
        Browser desk = new Browser(DESK);
        String page = "/studio/members/" + member.id();
        assertThat(desk.open(page)).contains("Send an invitation");

        desk.send(page, "action=invite");
        assertThat(QueuedEmails.of(STUDIO, new Person(member, DESK), MemberMails.PASSWORD_RESET)
                        .getFirst()
                        .getPlainText())
                .contains("Choose a password to get started", "one hour");
        MEMBERS.resetPassword(STUDIO.token(member.emailText()), "her own password");
        assertThat(desk.open(page)).doesNotContain("Send an invitation");
    }

    @Test
    void the_link_email_of_an_expired_hold_is_withdrawn() {
        Person sam = signedIn(account("unconfirmed"));
        String held = sam.book(STUDIO.resource("'capacity': 1"), 40, 41).text("id");
        STUDIO.db.execute("update booking set hold_until = hold_until - interval '1 hour' where id = ?::uuid", held);
        STUDIO.transactions.run(MEMBERS.approvals()::expireHolds);
        assertThat(DESK.get("/api/bookings/" + held).text("status")).isEqualTo("FAILED");

        patch(DESK, sam.member(), "'emailConfirmed': true").expect(200);
        assertThat(queued(sam.email())).doesNotContain("booking-received");
    }

    @Test
    void a_new_address_ends_unsubscribe_links_and_queued_reminders_get_new_ones() {
        Member member = account("new");
        Slot slot = new Slot(TestStudio.at(64), TestStudio.at(65));
        UUID room = STUDIO.resource("'capacity': 1");
        STUDIO.useCases.bookings().book(member, new Bookings.Wish(room, member.id(), slot, "", null, false));
        String oldLink = STUDIO.token(member.emailText());
        MEMBERS.read(Token.Purpose.UNSUBSCRIBE, oldLink);
        String email = TestStudio.newEmail();

        patch(DESK, member, verified(email)).expect(200);
        assertThatThrownBy(() -> STUDIO.useCases.accounts().unsubscribe(oldLink))
                .isInstanceOf(Refusal.class);
        STUDIO.useCases.accounts().unsubscribe(STUDIO.token(email));
    }

    /** A session needs the password or an emailed link. Tries every request in every state that the desk can reach. */
    @ParameterizedTest
    @ValueSource(strings = {"unconfirmed", "confirmed", "staff", "invited staff", "confirmed by link", "former staff"})
    void no_sequence_of_desk_requests_brings_a_link_to_another_mailbox(String kind) {
        String other = TestStudio.newEmail();
        List<Consumer<Member>> requests = List.of(
                member -> patch(DESK, member, "'emailConfirmed': true"),
                member -> patch(DESK, member, verified(other)),
                member -> patch(DESK, member, verified("")),
                member -> patch(DESK, member, "'email': '" + other + "'"),
                member -> patch(DESK, member, "'email': ''"),
                member -> DESK.post("/api/members", "{'name': 'Una', " + verified(member.emailText()) + "}"),
                member -> DESK.post("/api/staff", "{'email': '" + member.emailText() + "', 'role': 'member'}"),
                member -> DESK.post("/api/members/" + member.id() + "/invite", ""));
        Set<List<String>> seen = new HashSet<>();
        Deque<Consumer<Member>> sequences = new ArrayDeque<>(requests);
        while (!sequences.isEmpty()) {
            Consumer<Member> sequence = sequences.remove();
            Member member = account(kind);
            sequence.accept(member);
            MEMBERS.forgotPassword(other, null);
            assertThat(queued(other)).isEmpty();
            assertThat(STUDIO.column("select email from member where id = ?", member.id()))
                    .containsExactly(member.emailText());
            if (seen.add(STUDIO.column(
                    "select (role, email_confirmed, left(password_hash, 4))::text from member where id = ?",
                    member.id()))) {
                requests.forEach(next -> sequences.add(sequence.andThen(next)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"new", "unconfirmed"})
    void a_confirmed_member_who_cannot_sign_in_is_invited_when_she_becomes_staff(String kind) {
        Member member = account(kind);
        patch(DESK, member, "'emailConfirmed': true").expect(200);
        Browser owner = new Browser(STUDIO.operator.client());
        owner.send("/studio/staff", "email=" + member.emailText(), "name=", "role=OPERATOR");
        assertThat(owner.path()).endsWith("invited");
        signIn(member.emailText(), TestStudio.PASSWORD).expect(401);
        MEMBERS.resetPassword(STUDIO.token(member.emailText()), "her own password");
        signIn(member.emailText(), "her own password").expect(201);
    }

    @Test
    void confirming_a_new_address_does_not_withdraw_the_notice_to_the_old_one() {
        Member member = account("new");
        patch(DESK, member, "'email': '" + TestStudio.newEmail() + "'").expect(200);
        patch(DESK, member, "'emailConfirmed': true").expect(200);
        assertThat(queued(member.emailText())).containsExactly("member-email-change");
    }

    private static Member account(String kind) {
        Member owner = STUDIO.operator.member();
        String email = TestStudio.newEmail();
        return switch (kind) {
            case "new" -> STUDIO.useCases.verifiedMembers().add(owner, email, SAM);
            case "invited" -> MEMBERS.invite(owner, email, SAM);
            case "no address" ->
                STUDIO.useCases.directory().add(owner, "", SAM, email).value();
            case "unconfirmed" -> MEMBERS.signUp(email, TestStudio.PASSWORD, SAM, null);
            case "confirmed" -> STUDIO.member("Sam").member();
            case "staff" -> STUDIO.person("Sam", Role.VIEWER).member();
            case "invited staff" -> STUDIO.useCases.staff().assign(owner, email, "Sam", "operator");
            case "confirmed by link" -> {
                Member member = MEMBERS.signUp(email, TestStudio.PASSWORD, SAM, null);
                MEMBERS.confirm(STUDIO.token(email), "", null, null);
                yield member.withConfirmed(member.email());
            }
            case "former staff" -> {
                MEMBERS.signUp(email, TestStudio.PASSWORD, SAM, null);
                STUDIO.useCases.staff().assign(owner, email, "Sam", "viewer");
                yield STUDIO.useCases.staff().assign(owner, email, "Sam", "member");
            }
            default -> {
                Member deleted = MEMBERS.invite(owner, email, SAM);
                STUDIO.useCases.accounts().erase(owner, deleted.id());
                yield deleted;
            }
        };
    }

    private static String verified(String email) {
        return "'email': '" + email + "', 'emailConfirmed': true";
    }

    private static Answer patch(Client caller, Member member, String fields) {
        return caller.send("PATCH", "/api/members/" + member.id(), "{" + fields + "}");
    }

    private static Answer signIn(String email, String password) {
        return STUDIO.visitor.post("/api/sessions", "{'email': '%s', 'password': '%s'}".formatted(email, password));
    }

    private static Person signedIn(Member member) {
        return new Person(
                member,
                new Client(
                        DESK.url(),
                        signIn(member.emailText(), TestStudio.PASSWORD).text("token")));
    }

    private static List<String> queued(String email) {
        return STUDIO.column("select kind from email_outbox where recipient = ? and kind <> 'booking-reminder'", email);
    }

    private static List<String> stored(Member member) {
        return STUDIO.column("""
                select m::text from member m where id = ?
                union select t::text from member_token t where member_id = ?
                union select id::text from email_outbox where reference = ? order by 1
                """, member.id(), member.id(), member.id());
    }
}
