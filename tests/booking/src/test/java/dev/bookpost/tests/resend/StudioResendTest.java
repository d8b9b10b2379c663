package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.outbox.resend.CopyRequest;
import dev.bookpost.application.outbox.resend.ResendEmailsUseCase;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.OutboxRuntime;
import dev.bookpost.application.studio.console.StudioResends;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.smtp.outbox.payload.StoredTraces;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.outbox.AcceptingGateway;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The studio's own emails are resent only to their member, and only while they are true. */
@Tag("slow")
class StudioResendTest {
    /** Emails expire by the database's clock, so the studio has the real time too. */
    private static final TestStudio STUDIO =
            new TestStudio("studio_resend", Clock.tickMillis(ZoneOffset.UTC), 1_000, true);

    private static final Client OWNER = STUDIO.operator.client();

    private static final Person DESK = STUDIO.person("Desk", Role.FRONT_DESK);

    private final Instant midnight = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(5));
    private final JooqOutboxStore store = new JooqOutboxStore(STUDIO.pool, null);
    private final OutboxRuntime runtime = new OutboxRuntime(
            OutboxOptions.DEFAULT, store, Clock.systemUTC(), StudioResends.KEPT_KINDS, RestoreCheck.of(store));
    private final UUID room = STUDIO.resource("'capacity': 50, 'reminderLead': 'PT1H'");
    private final String member = addMember();

    @AfterAll
    static void close() {
        STUDIO.close();
    }

    @BeforeEach
    void forgetEarlierEmails() {
        STUDIO.db.execute("truncate email_outbox, email_history, email_kept, email_copy, email_bounce, member_call");
    }

    private static String addMember() {
        return OWNER.post("/api/members", "{'name': 'Una', 'email': '" + TestStudio.newEmail() + "'}")
                .expect(201)
                .text("id");
    }

    private static String correctAddress(String memberId) {
        String address = TestStudio.newEmail();
        DESK.client()
                .send("PATCH", "/api/members/" + memberId, "{'email': '" + address + "'}")
                .expect(200);
        return address;
    }

    private String times(int hour) {
        return "'start': '%s', 'end': '%s'"
                .formatted(midnight.plus(Duration.ofHours(hour)), midnight.plus(Duration.ofHours(hour + 1L)));
    }

    private String request(UUID resource, String memberId, int hour, String more) {
        return "{'resourceId': '%s', 'memberId': '%s', %s%s}".formatted(resource, memberId, times(hour), more);
    }

    private String book() {
        return OWNER.post("/api/bookings", request(room, member, 9, ""))
                .expect(201)
                .text("id");
    }

    private List<Mail> deliver() {
        AcceptingGateway gateway = new AcceptingGateway();
        SenderSetup setup = new SenderSetup("", "", new WayOut(WayOut.Kind.UNKNOWN, "test", "", "", false, false));
        runtime.sendDue(Providers.unnamed(gateway), () -> setup, new DispatchObserver() {}, StoredTraces::idOf);
        return gateway.given();
    }

    private UUID deliverAndBounce(BounceType type) {
        UUID id = deliver().getLast().id();
        store.bounces()
                .add(List.of(new NewBounce(
                        id, type, type == BounceType.HARD ? "5.1.1" : "5.7.26", BounceDetails.NONE, true)));
        return id;
    }

    private static Client.Answer resend(Client client, Object emailId) {
        return client.post("/api/outbox/" + emailId + "/resend", "");
    }

    @Test
    void the_call_list_follows_the_copy() {
        OWNER.post("/api/bookings/" + book() + "/cancel", "").expect(200);
        for (int round = 0; round < 2; round++) { // the first correction is wrong too
            UUID failed = deliverAndBounce(BounceType.HARD);
            STUDIO.useCases.calls().cleanUp();
            assertThat(DESK.page("/studio/day")).contains("1 person to call");
            correctAddress(member);

            resend(OWNER, failed).expect(201);

            assertThat(DESK.page("/studio/day")).doesNotContain("to call");
        }
        assertThat(deliver()).map(Mail::kind).containsExactly("booking-cancelled");
    }

    /** Returns a copy that died after a later one had been queued. It has no group, because that alone would stop a requeue. */
    private String replacedCopy() {
        book();
        UUID original = deliverAndBounce(BounceType.SOFT);
        String replaced = resend(OWNER, original).expect(201).text("id");
        resend(OWNER, original).expect(201);
        STUDIO.db.execute(
                "update email_outbox set dead = true, reason = 'REFUSED', group_key = null where id = ?::uuid",
                replaced);
        return replaced;
    }

    @Test
    void the_api_refuses_to_requeue_a_replaced_copy() {
        Client.Answer answer = OWNER.post("/api/outbox/" + replacedCopy() + "/requeue", "");

        assertThat(answer.expect(409).json().at("/errors/0/message").asText()).contains("newer copy");
        assertThat(deliver()).hasSize(1);
    }

    @Test
    void the_command_refuses_to_requeue_a_replaced_copy() {
        Cli command = Cli.on(STUDIO.pool.getJdbcUrl(), "outbox", "requeue", replacedCopy());

        assertThat(command.failed(1)).contains("newer copy");
        assertThat(deliver()).hasSize(1);
    }

    @Test
    void the_console_refuses_to_requeue_a_replaced_copy() {
        assertThat(STUDIO.operator.submit("/console/mails/" + replacedCopy(), "do=requeue"))
                .contains("newer copy");
        assertThat(deliver()).hasSize(1);
    }

    @Test
    void a_series_is_resent_until_one_of_its_dates_changes() {
        OWNER.post("/api/series", request(room, member, 9, ", 'weeks': 3")).expect(201);
        List<String> dates = STUDIO.column("select id from booking where resource_id = ? order by starts_at", room);
        UUID summary = deliver().getLast().id();

        resend(OWNER, summary).expect(201);
        assertThat(deliver()).map(Mail::kind).containsExactly("series-booked");

        OWNER.post("/api/bookings/" + dates.get(1) + "/cancel", "").expect(200);
        assertThat(resend(OWNER, summary).expect(409).text("detail")).contains("The booking has changed");
    }

    @ParameterizedTest
    @CsvSource({"bookings, en", "bookings, ko", "series, en", "series, ko"})
    void a_copy_is_refused_exactly_while_it_names_another_place_or_teacher(String route, String language) {
        String resource = "/api/resources/" + room;
        String teacher = "Kim " + room;
        String substitute = "{" + times(9) + ", 'teacher': '%s'}";
        BiConsumer<String, String> set =
                (path, body) -> assertThat(OWNER.send(path.endsWith("substitute") ? "PUT" : "PATCH", path, body)
                                .status())
                        .isIn(200, 204);
        set.accept("/api/members/" + member, "{'locale': '" + language + "'}");
        set.accept("/api/studio", "{'names': {'en': 'Studio'}, 'address': {'en': '1 Old Street'}}");
        set.accept(resource, "{'locations': {'en': 'Hall'}, 'teacher': '" + teacher + "'}");
        OWNER.post("/api/" + route, request(room, member, 9, route.equals("series") ? ", 'weeks': 2" : ""))
                .expect(201);
        UUID email = deliver().getLast().id();

        for (List<String> change : List.of(
                List.of(resource, "{'locations': {'en': 'Hall 2'}}", "{'locations': {'en': 'Hall'}}"),
                List.of(resource, "{'locations': null}", "{'locations': {'en': 'Hall'}}"),
                List.of(resource, "{'teacher': 'Lee " + room + "'}", "{'teacher': '" + teacher + "'}"),
                List.of(resource, "{'teacher': null}", "{'teacher': '" + teacher + "'}"),
                List.of(resource, "{'timeZone': 'Asia/Seoul'}", "{'timeZone': 'UTC'}"),
                List.of(resource + "/substitute", substitute.formatted("Lee " + room), substitute.formatted(teacher)),
                List.of("/api/studio", "{'address': {'en': '2 New Street'}}", "{'address': {'en': '1 Old Street'}}"))) {
            set.accept(change.get(0), change.get(1));
            assertThat(resend(OWNER, email).status()).as(change.get(1)).isEqualTo(409);
            set.accept(change.get(0), change.get(2));
            assertThat(resend(OWNER, email).status()).as(change.get(2)).isEqualTo(201);
            deliver();
        }
    }

    @Test
    void a_copy_is_refused_if_the_substitute_that_it_names_no_longer_teaches() {
        OWNER.send("PATCH", "/api/resources/" + room, "{'teacher': 'Kim " + room + "'}")
                .expect(200);
        String substitute = "/api/resources/" + room + "/substitute";
        OWNER.send("PUT", substitute, "{" + times(9) + ", 'teacher': 'Lee " + room + "'}")
                .expect(204);
        OWNER.post("/api/series", request(room, member, 9, ", 'weeks': 2")).expect(201);
        UUID summary = deliver().getLast().id();
        resend(OWNER, summary).expect(201);

        OWNER.send("PUT", substitute, "{" + times(9) + "}").expect(204);

        resend(OWNER, summary).expect(409);
    }

    @Test
    void an_email_that_would_mislead_is_refused_although_its_booking_is_unchanged() {
        OWNER.post("/api/bookings/" + book() + "/cancel", "").expect(200);
        UUID cancellation = deliver().getLast().id();
        book();
        UUID confirmation = deliver().getLast().id();
        assertThat(resend(OWNER, cancellation).expect(409).text("detail")).contains("The booking has changed");

        LocalDate day = LocalDate.ofInstant(midnight, ZoneOffset.UTC);
        OWNER.send("PATCH", "/api/resources/" + room, "{'closures': [{'from': '" + day + "', 'to': '" + day + "'}]}")
                .expect(200);

        assertThat(resend(OWNER, confirmation).expect(409).text("detail")).contains("The booking has changed");
    }

    @Test
    void only_staff_with_the_right_can_resend_and_never_to_another_address() {
        book();
        UUID id = deliver().getLast().id();
        Person viewer = STUDIO.person("Viewer", Role.VIEWER);

        resend(DESK.client(), id).expect(403);
        resend(OWNER, UUID.randomUUID()).expect(404);
        OWNER.post("/api/outbox/" + id + "/resend", "{'address': 'eve@mail.example'}")
                .expect(400);
        assertThat(STUDIO.operator.submit("/console/mails/" + id, "do=copy", "address=eve@mail.example"))
                .contains("only go to its member");

        List.of(viewer, DESK).forEach(person -> person.submit("/console/mails/" + id, "do=copy"));
        ResendEmailsUseCase inOtherHost = ResendEmailsUseCase.of(
                new Operations(store, new Operator("shop", true, true)), (mail, part) -> Optional.empty());
        assertThatThrownBy(() -> inOtherHost.sendCopy(id, CopyRequest.to(null))).hasMessage("UNVERIFIABLE");
        assertThat(STUDIO.column("select copy_id from email_copy")).isEmpty();

        String copy = resend(OWNER, id).expect(201).text("id");
        assertThat(STUDIO.column("select copy_id from email_copy")).containsExactly(copy);
    }

    @Test
    void links_reminders_staff_emails_and_applications_emails_are_not_kept() {
        book();
        Person newcomer = STUDIO.member("New");
        Person regular = STUDIO.member("Regular");
        String manual = request(
                STUDIO.resource("'capacity': 5, 'approval': 'manual'"),
                regular.member().id().toString(),
                9,
                "");
        regular.client().post("/api/bookings", manual).expect(201);
        STUDIO.db.execute(
                "update member set email_confirmed = false where id = ?",
                newcomer.member().id());
        newcomer.client()
                .post("/api/bookings", request(room, newcomer.member().id().toString(), 12, ""))
                .expect(201);
        STUDIO.visitor
                .post("/api/members/forgot", "{'email': '" + newcomer.email() + "'}")
                .expect(202);
        STUDIO.db.execute("select outbox_enqueue('ann@mail.example', 'Hello', 'Hello', kind => 'booking-changed')");
        STUDIO.db.execute("update email_outbox set due_at = now(), next_attempt_at = now()");
        List<String> tokens =
                STUDIO.column("select payload->>'token' from email_outbox where payload->>'token' is not null");

        assertThat(deliver())
                .map(Mail::kind)
                .contains("booking-reminder", "booking-to-approve", "member-password-reset")
                .filteredOn("booking-received"::equals)
                .hasSize(2);

        assertThat(
                        STUDIO.column(
                                "select kind from email_kept join email_history on id = email_id where payload is not null order by seq"))
                .containsExactly("booking-confirmed", "booking-received");
        assertThat(STUDIO.column("select k::text from email_kept k").toString()).doesNotContain(tokens);
    }

    @Test
    void deleting_a_member_deletes_what_was_kept_for_any_of_her_addresses() {
        book();
        UUID id = deliver().getLast().id();
        correctAddress(member);
        resend(OWNER, id).expect(201);
        deliver();
        assertThat(STUDIO.column("select email_id from email_kept where payload is not null"))
                .hasSize(2);

        OWNER.send("DELETE", "/api/members/" + member, "").expect(204);

        assertThat(STUDIO.column("select email_id from email_kept")).isEmpty();
        assertThat(resend(OWNER, id).expect(409).text("detail")).contains("erased");
    }

    @Test
    void an_email_can_be_resent_from_a_restored_backup(@TempDir Path folder) {
        book();
        String id = deliver().getLast().id().toString();
        String file = folder.resolve("backup.gz").toString();
        String restored = TestDatabase.createEmpty("restored_resend");
        Cli.on(STUDIO.pool.getJdbcUrl(), "backup", file).succeeded();
        Cli.on(restored, "restore", file).succeeded();

        assertThat(Cli.on(restored, "outbox", "resend", id).succeeded()).contains("booking-confirmed", "PENDING");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void no_copy_contradicts_its_booking_or_goes_to_anyone_else(int seed) {
        Random random = new Random(seed);
        List<String> members = List.of(member, addMember(), addMember());
        List<UUID> rooms = List.of(room, STUDIO.resource("'capacity': 50, 'approval': 'manual'"));
        book();
        int copies = 0;
        for (int step = 0; step < 50; step++) {
            String booking = pick(
                    random,
                    STUDIO.column(
                            "select id from booking where resource_id in (?, ?) order by created_at, starts_at",
                            rooms.toArray()));
            change(random, booking, pick(random, members), pick(random, rooms));
            deliver();
            String email = pick(random, STUDIO.column("select id from email_history order by seq"));
            STUDIO.db.execute(
                    "insert into email_bounce (email_id, type) select id, 'SOFT' from email_history where state = 'SENT' order by seq desc limit ? on conflict do nothing",
                    random.nextInt(4));
            switch (random.nextInt(3)) {
                case 0, 1 -> assertThat(resend(OWNER, email).status()).isIn(201, 409);
                default ->
                    assertThat(STUDIO.operator.submit("/console/resend", "before=9999-01-01"))
                            .containsPattern("cop(y was|ies were) queued");
            }
            assertThat(wrongCopies()).as("step " + step).isEmpty();
            copies += deliver().size();
        }
        assertThat(copies).isGreaterThan(20);
    }

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private void change(Random random, String booking, String memberId, UUID resource) {
        int hour = random.nextInt(20);
        Client.Answer answer = switch (random.nextInt(7)) {
            case 0 -> OWNER.post("/api/bookings", request(resource, memberId, hour, ", 'memberAsked': true"));
            case 1 -> OWNER.post("/api/series", request(resource, memberId, hour, ", 'weeks': 2"));
            case 2, 3 -> OWNER.post("/api/bookings/" + booking + "/reschedule", "{" + times(hour) + "}");
            case 4 -> OWNER.send("PATCH", "/api/members/" + memberId, "{'email': '" + TestStudio.newEmail() + "'}");
            default ->
                OWNER.post(
                        "/api/bookings/" + booking + "/"
                                + pick(random, List.of("cancel", "cancel-following", "approve", "reject")),
                        "");
        };
        assertThat(answer.status()).isLessThan(500);
    }

    /** Compares each queued copy with the tables, without the code that decided to send it. */
    private static List<String> wrongCopies() {
        return STUDIO.column("""
                select e.kind || ' ' || e.recipient
                from email_outbox e join email_copy on copy_id = e.id
                left join booking b on b.id = e.reference left join member m on m.id = b.member_id
                where e.recipient is distinct from m.email or exists (
                    select from jsonb_array_elements(
                        coalesce(e.payload->'slots', e.payload->'notice'->'slots', jsonb_build_array(e.payload->'slot'))) slot
                    where not exists (
                        select from booking said
                        where (said.id = b.id or e.kind like 'series-%' and said.series_id = b.series_id)
                          and said.starts_at = (slot->>'start')::timestamptz
                          and said.status = coalesce(e.payload->'state'->>'status', case e.kind
                              when 'series-booked' then 'CONFIRMED' when 'series-requested' then 'PENDING'
                              when 'series-cancelled' then 'CANCELLED' when 'series-failed' then 'FAILED' end)))""");
    }
}
