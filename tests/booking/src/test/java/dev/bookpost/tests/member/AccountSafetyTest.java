package dev.bookpost.tests.member;

import static dev.bookpost.tests.booking.TestStudio.PASSWORD;
import static dev.bookpost.tests.booking.TestStudio.newEmail;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AccountSafetyTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("account_safety");

    private final Person member = STUDIO.member("Min-ji");

    @Test
    void the_recipient_of_a_mistyped_change_link_cannot_take_the_account() {
        String typo = newEmail();
        String token = requestChange(STUDIO.operator, typo);
        for (Client stranger : List.of(STUDIO.visitor, member.client())) {
            for (String extra : List.of("", ", 'password': 'a new password'", ", 'currentPassword': 'a guess'")) {
                assertThat(confirm(stranger, token, extra).expect(400).json().findValuesAsText("field"))
                        .containsExactly("currentPassword");
            }
        }
        STUDIO.visitor
                .sendForm("/confirm?token=" + token, "password=a+new+password")
                .expect(400);
        assertThat(STUDIO.operator.client().get("/api/members/me").text("email"))
                .isEqualTo(STUDIO.operator.email());
        signIn(STUDIO.operator.email()).expect(201);
    }

    @Test
    void a_new_change_request_revokes_the_older_link() {
        String first = requestChange(member, newEmail());
        String second = requestChange(member, newEmail());
        assertThat(confirm(member.client(), first, "").expect(400).json().findValuesAsText("field"))
                .containsExactly("token");
        confirm(member.client(), second, "").expect(204);
    }

    @Test
    void the_current_password_confirms_a_change_on_another_device_and_stays_valid() {
        String address = newEmail();
        String link = "/confirm?token=" + requestChange(member, address);
        Browser phone = new Browser(STUDIO.visitor);
        assertThat(phone.open(link)).contains("Current password").doesNotContain("Choose a password");
        assertThat(phone.send(link, "currentPassword=wrong")).contains("Incorrect password.");
        assertThat(phone.send(link, "currentPassword=" + PASSWORD)).contains("Your address is confirmed");
        signIn(address).expect(201);
    }

    @Test
    void guessing_the_password_through_a_change_link_is_limited() {
        String token = requestChange(member, newEmail());
        for (int i = 0; i < 10; i++) {
            confirm(STUDIO.visitor, token, ", 'currentPassword': 'a guess'").expect(400);
        }
        confirm(STUDIO.visitor, token, ", 'currentPassword': 'a guess'").expect(429);
    }

    @Test
    void erasure_leaves_neither_the_current_nor_a_former_address_in_any_table() {
        String address = newEmail();
        member.book(STUDIO.resource("'approval': 'manual'"), 58, 59).expect(201);
        confirm(member.client(), requestChange(member, address), "").expect(204);
        for (String rejected : List.of(address, member.email())) {
            STUDIO.db.execute(
                    "insert into email_suppression (recipient, reply) values (?, ?)", rejected, "550 " + rejected);
            STUDIO.db.execute(
                    "insert into outbox_dispatcher (id, relay_state, relay_since, seen_at, last_error) values (gen_random_uuid(), 'REJECTING', now(), now(), ?)",
                    "550 <" + rejected + ">");
        }
        erase(member).expect(204);
        for (String table : STUDIO.column("select tablename from pg_tables where schemaname = current_schema()")) {
            assertThat(STUDIO.column("select t::text from " + table + " t").toString())
                    .as(table)
                    .doesNotContain(address, member.email());
        }
    }

    @Test
    void placeholder_addresses_are_reserved_and_an_existing_one_does_not_block_erasure() {
        String placeholder = member.member().id() + "@erased.invalid";
        STUDIO.visitor.post("/api/members", Program.signUpAs(placeholder)).expect(400);
        member.client()
                .send("PUT", "/api/members/me/email", credentials(placeholder))
                .expect(400);
        STUDIO.db.execute(
                "update member set email = ? where email = ?",
                placeholder,
                STUDIO.member("Early").email());
        erase(member).expect(204);
    }

    @Test
    void an_operators_deletion_of_an_account_is_in_the_action_log() {
        STUDIO.db.execute("delete from outbox_act");
        erase(STUDIO.member("Bob")).expect(204);
        STUDIO.operator
                .client()
                .send("DELETE", "/api/members/" + STUDIO.member("Ann").member().id(), "")
                .expect(204);

        assertThat(STUDIO.column("select operator from outbox_act where exact_kind = 'ERASED'"))
                .containsExactly(STUDIO.operator.member().email().value());
    }

    @Test
    void the_last_operator_cannot_be_erased() {
        erase(STUDIO.person("Second", Role.OPERATOR)).expect(204);
        assertThat(erase(STUDIO.operator).expect(409).text("detail")).contains("last operator");
        STUDIO.operator
                .client()
                .send("DELETE", "/api/members/" + STUDIO.operator.member().id(), "")
                .expect(409);
        assertThat(STUDIO.operator.submit("/account", "part=erase", "password=" + PASSWORD))
                .contains("Add another operator first");
    }

    private static String requestChange(Person person, String address) {
        person.client()
                .send("PUT", "/api/members/me/email", credentials(address))
                .expect(202);
        return STUDIO.token(address);
    }

    private static Answer confirm(Client client, String token, String extra) {
        return client.post("/api/members/confirm", "{'token': '" + token + "'" + extra + "}");
    }

    private static Answer signIn(String address) {
        return STUDIO.visitor.post("/api/sessions", credentials(address));
    }

    private static Answer erase(Person person) {
        return person.client().send("DELETE", "/api/members/me", "{'password': '" + PASSWORD + "'}");
    }

    private static String credentials(String address) {
        return "{'email': '%s', 'password': '%s'}".formatted(address, PASSWORD);
    }
}
