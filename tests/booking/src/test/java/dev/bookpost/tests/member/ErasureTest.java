package dev.bookpost.tests.member;

import static dev.bookpost.tests.booking.TestStudio.PASSWORD;
import static dev.bookpost.tests.booking.TestStudio.newEmail;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.outbox.postgres.JooqBounceRepository;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jooq.impl.DataSourceConnectionProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ErasureTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("erasure");

    /** Uses the text wherever an application can put one. The key gets a suffix, since it must be unique. */
    private static UUID enqueue(String recipient, String text) {
        String sql = "select outbox_enqueue(?, 'Hi', 'Hi', kind => ?, reference => ?, group_key => ?, dedup_key => ?)";
        return UUID.fromString(STUDIO.column(sql, recipient, text, text, text, text + ":" + UUID.randomUUID())
                .getFirst());
    }

    private static void finish(UUID id, String reply) {
        STUDIO.db.execute(
                "update email_outbox set log = jsonb_build_array(jsonb_build_object('code', 450, 'text', ?::text)) where id = ?",
                reply,
                id);
        STUDIO.transactions.run(tx -> tx.emails()
                .discard(
                        List.of(id),
                        UUID.randomUUID(),
                        STUDIO.operator.member().email().value()));
    }

    private static void erase(String address) {
        STUDIO.transactions.run(tx -> tx.emails().erase(new EmailAddress(address)));
    }

    private static void eraseOwnAccount(Client client) {
        client.send("DELETE", "/api/members/me", "{'password': '" + PASSWORD + "'}")
                .expect(204);
    }

    private static String dump() {
        return STUDIO.column("select tablename from pg_tables where schemaname = current_schema()").stream()
                .map(table -> table + STUDIO.column("select t::text from " + table + " t order by 1"))
                .toList()
                .toString();
    }

    private static List<String> queuedFor(String address) {
        return STUDIO.column("select kind from email_outbox where recipient = ? order by seq", address);
    }

    private static Client signUp(String address) {
        STUDIO.visitor.post("/api/members", Program.signUpAs(address)).expect(201);
        String credentials = "{'email': '%s', 'password': '%s'}".formatted(address, PASSWORD);
        return new Client(
                STUDIO.visitor.url(),
                STUDIO.visitor.post("/api/sessions", credentials).text("token"));
    }

    @Test
    void nothing_is_left_of_an_address_that_an_application_wrote_to() {
        String address = "o'brien+$1" + newEmail();
        String text = "reset" + address.toUpperCase(Locale.ROOT);
        UUID queued = enqueue(address, text);
        UUID finished = enqueue(address, text);
        finish(finished, "450 <" + address + ">");
        STUDIO.db.execute("insert into email_bounce (email_id, type) values (?, 'HARD')", finished);
        STUDIO.db.execute(
                "insert into email_suppression (recipient, reply, email_id) values (?, '550', ?)", address, finished);

        erase(address);

        assertThat(dump())
                .doesNotContainIgnoringCase(address)
                .doesNotContain(References.toId(text).toString(), queued.toString());
        assertThat(STUDIO.column("select type from email_bounce where email_id = ?", finished))
                .isEmpty();
        assertThat(STUDIO.column("select state from email where id = ?", finished))
                .containsExactly("DISCARDED");
    }

    @Test
    void emails_to_others_lose_the_address_but_are_still_sent_in_order() {
        String address = newEmail();
        String admin = newEmail();
        enqueue(admin, "signup-" + address);
        enqueue(admin, "signup-" + address);
        finish(enqueue(admin, "signup:" + address), "450 forwarding to <" + address + "> failed");
        STUDIO.db.execute("insert into email_suppression (recipient, reply) values (?, ?)", admin, "550 " + address);

        erase(address);

        assertThat(dump()).doesNotContain(address).contains("forwarding to");
        assertThat(queuedFor(admin)).hasSize(2);
        assertThat(STUDIO.column("select distinct group_key from email_outbox where recipient = ?", admin))
                .singleElement()
                .isNotNull();
        assertThat(STUDIO.column("select reply from email_suppression where recipient = ?", admin))
                .hasSize(1);
    }

    @Test
    void a_bounce_that_arrives_during_the_erasure_does_not_bring_the_address_back() {
        String address = newEmail();
        UUID id = enqueue(address, "receipt");
        finish(id, "250 OK");
        BounceRepository bounces =
                new JooqBounceRepository(new JdbcTransactions(
                        ((DataSourceConnectionProvider)
                                        STUDIO.db.configuration().connectionProvider())
                                .dataSource(),
                        null)::call);
        String waiting =
                "select 1 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";

        CompletableFuture<List<NewBounce>> bounce = STUDIO.transactions.call(tx -> {
            tx.emails().erase(new EmailAddress(address));
            CompletableFuture<List<NewBounce>> added = CompletableFuture.supplyAsync(
                    () -> bounces.add(List.of(new NewBounce(id, BounceType.HARD, "5.1.1", BounceDetails.NONE, true))));
            Eventually.until(() -> added.isDone() || !STUDIO.column(waiting).isEmpty());
            return added;
        });

        assertThat(bounce).succeedsWithin(Eventually.LONGEST);
        assertThat(dump()).doesNotContain(address);
    }

    @Test
    void similar_addresses_are_left_alone() {
        String address = newEmail();
        for (String similar : List.of("jo" + address, "mary-" + address, address + ".org")) {
            enqueue(similar, "welcome:" + similar);
            finish(enqueue(similar, "welcome:" + similar), "450 <" + similar + ">");
        }
        enqueue(newEmail(), "signup:jo" + address);
        enqueue(newEmail(), "signup:mary-" + address);
        enqueue(newEmail(), "signup:" + address + ".org");
        String before = dump();
        erase(address);
        assertThat(dump()).isEqualTo(before);
    }

    @Test
    void staff_notifications_are_erased_at_the_current_and_a_former_address() {
        Person staff = STUDIO.person("Desk", Role.FRONT_DESK);
        staff.client()
                .send("PUT", "/api/notifications", "{'topics': ['BOOKINGS']}")
                .expect(204);
        UUID room = STUDIO.resource("'capacity': 2");
        STUDIO.member("Ann").book(room, 30, 31).expect(201);
        String address = newEmail();
        staff.client()
                .send("PUT", "/api/members/me/email", "{'email': '%s', 'password': '%s'}".formatted(address, PASSWORD))
                .expect(202);
        staff.client()
                .post("/api/members/confirm", "{'token': '" + STUDIO.token(address) + "'}")
                .expect(204);
        STUDIO.member("Bob").book(room, 30, 31).expect(201);
        assertThat(queuedFor(staff.email())).contains("staff-booking");
        assertThat(queuedFor(address)).contains("staff-booking");

        eraseOwnAccount(staff.client());

        assertThat(dump()).doesNotContain(staff.email(), address);
    }

    @Test
    void an_applications_emails_are_erased_by_their_recipient_or_by_an_operator() {
        Person confirmed = STUDIO.member("Ann");
        String unconfirmed = newEmail();
        String id = signUp(unconfirmed).get("/api/members/me").text("id");
        enqueue(confirmed.email(), "receipt");
        enqueue(unconfirmed, "receipt");

        eraseOwnAccount(confirmed.client());
        STUDIO.operator.client().send("DELETE", "/api/members/" + id, "").expect(204);

        assertThat(dump()).doesNotContain(confirmed.email(), unconfirmed);
    }

    @Test
    void typing_somebody_elses_address_does_not_erase_their_emails() {
        String signedUpAs = newEmail();
        String requested = newEmail();
        enqueue(signedUpAs, "receipt");
        enqueue(requested, "receipt");
        Person member = STUDIO.member("Ann");
        member.client()
                .send(
                        "PUT",
                        "/api/members/me/email",
                        "{'email': '%s', 'password': '%s'}".formatted(requested, PASSWORD))
                .expect(202);

        eraseOwnAccount(signUp(signedUpAs));
        STUDIO.operator
                .client()
                .send("DELETE", "/api/members/" + member.member().id(), "")
                .expect(204);

        assertThat(queuedFor(signedUpAs)).containsExactly("receipt");
        assertThat(queuedFor(requested)).containsExactly("receipt");
    }
}
