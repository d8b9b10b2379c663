package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.DemoWeek;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the studio pages and emails with axe and for overflow. With {@code -Dpictures=FOLDER} it also saves
 * them.
 */
@Tag("full")
@Tag("studio")
class StudioPagesTest {
    private static final List<String> EMAILS = List.of(
            Notice.WAITLIST_OFFER,
            Notice.WAITLIST_ENDED,
            Notice.SERIES_BOOKED,
            Notice.SERIES_REQUESTED,
            Notice.SERIES_CANCELLED,
            Notice.TEACHER_CHANGED,
            Notice.STAFF_BOOKING,
            Notice.STAFF_LATE_CANCELLATION,
            Notice.STAFF_LATE_MOVE);

    @TempDir
    Path directory;

    private Chromium page;
    private String language;

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void pages_and_emails_are_accessible(String chosen) throws IOException {
        language = chosen;
        Sql database = Sql.sampleDatabase();
        try (HikariDataSource pool = Cli.pool(database.url(), 2)) {
            DemoWeek.addTo(pool);
            try (TestService service = new TestService(database.url(), 4)) {
                Client owner = service.operator();
                page = new Chromium(language.equals("en") ? 1280 : 390, true).as(owner);
                staffPages(owner, database);
                memberPages(owner, database);
                Transactions transactions = new Database(pool, null).transactions(() -> {});
                changePages(owner, transactions);
                emails(service, transactions);
            }
        }
    }

    private void staffPages(Client owner, Sql database) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        for (String name :
                List.of("day", "week", "month", "members", "passes", "staff", "notifications", "calendars")) {
            visit(name, owner, "/studio/" + name + "?language=" + language);
        }
        page.press(texts.get("feeds.create"));
        save("calendars");
        page.open(owner, "/studio/members/import").expecting(400);
        upload("name,email\nAnn,ann\n", texts);
        save("import");
        page.open(owner, "/studio/members/import");
        upload("이름,이메일,메모\n김하나,hana@mail.example,\n이도윤,member1@hangang.example,\n", texts);
        save("preview");
        String member = database.value("select member_id from waitlist_entry limit 1");
        owner.post("/api/members/" + member + "/passes", "{'visits': 10}").expect(201);
        visit("member", owner, "/studio/members/" + member);
        visit("attendance", owner, classList(database, "booking where attendance = 'NO_SHOW'"));
        visit("class", owner, classList(database, "waitlist_entry"));
        page.open(owner, "/studio/day").press(texts.get("schedule.new"));
        page.type("who", "Visitor").expecting(400).enter();
        save("desk");
        visit(
                "settings",
                owner,
                "/studio/resources/" + database.value("select resource_id from waitlist_entry limit 1"));
        visit("console", owner, "/console");
        visit("home", owner, "/");
    }

    private void memberPages(Client owner, Sql database) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        String resource = "/resources/" + database.value("select resource_id from waitlist_entry limit 1");
        String time = "?minutes=50&start=" + latestStart(database, "waitlist_entry");
        visit("sign-out", owner, "/sign-out");
        visit("timetable", owner, "/timetable");
        visit("resource", owner, resource);
        visit("full", owner, resource + "/book" + time);
        page.press(texts.get("waitlist.join"));
        save("waiting");
        page.open(owner, resource + "/weekly" + time).expecting(409).press(texts.get("series.book"));
        save("series");
        database.execute("delete from waitlist_entry where seq < (select max(seq) from waitlist_entry)");
        owner.send("PATCH", "/api" + resource, "{'capacity': 13, 'freeCancelHours': 500}")
                .expect(200);
        visit("day-offer", owner, "/studio/day");
        visit("offer", owner, "/bookings/" + database.value("select id from booking where offered"));
        page.press(texts.get("waitlist.accept")).press(texts.get("booking.cancel.CONFIRMED"));
        assertThat(page.text()).contains(texts.get("cancel.recorded"));
        save("late");
    }

    private void changePages(Client owner, Transactions transactions) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        Client visitor = new Client(owner.url(), null);
        String credentials = "'email': 'late@mail.example', 'password': 'long enough'";
        visitor.post("/api/members", "{'name': 'Lee Min-ji', " + credentials + "}")
                .expect(201);
        Client member = new Client(
                owner.url(),
                visitor.post("/api/sessions", "{" + credentials + "}").text("token"));
        String room = owner.post("/api/resources", """
     {'names': {'en': 'Private lesson', 'ko': '개인 레슨'}, 'approval': 'manual', 'freeCancelHours': 500,
      'lengths': [50], 'everyMinutes': 180}""").text("id");
        JsonNode slots = owner.get("/api/resources/" + room + "/slots").json().path("items");
        String booking = member.post(
                        "/api/bookings",
                        "{'resourceId': '%s', 'start': %s, 'end': %s}"
                                .formatted(room, slots.at("/9/start"), slots.at("/9/end")))
                .expect(201)
                .text("id");
        String token = transactions.call(tx -> {
            Member account = tx.members()
                    .find(new EmailAddress("late@mail.example"))
                    .orElseThrow()
                    .member();
            return tx.members()
                    .issue(account, Token.Purpose.CONFIRM, account.emailText(), Instant.now())
                    .text();
        });
        page.as(member).open(member, "/confirm?token=" + token).press(texts.get("confirm.button"));
        save("confirmed");

        owner.post("/api/bookings/" + booking + "/approve", "").expect(200);
        visit(
                "late-move",
                member,
                "/resources/%s/book?minutes=50&move=%s&start=%s"
                        .formatted(room, booking, slots.at("/10/start").asText()));
        assertThat(page.text()).contains(texts.get("move.late"));
        page.as(owner);
        visit("staff-cancel", owner, "/bookings/" + booking + "/cancel");
        page.open(owner, "/bookings/" + booking).press(texts.get("booking.move"));
        save("staff-move");
        String closure = "{'closures': [{'from': '%s', 'to': '%s'}]}";
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        owner.send("PATCH", "/api/resources/" + room, closure.formatted(today, today.plusWeeks(1)))
                .expect(200);
        visit("week-closed", owner, "/studio/week");
    }

    private void emails(TestService service, Transactions transactions) throws IOException {
        Locale locale = Locale.of(language);

        page.open(service.anonymous(), "/inbox?secret=" + Program.INBOX_SECRET);
        for (String kind : EMAILS) {
            Member reader = Member.of(new EmailAddress(kind + "@mail.example"), ZoneOffset.UTC)
                    .withLocale(locale);
            List<Slot> dates = Stream.of(19, 187, 355)
                    .limit(kind.startsWith("series") ? 3 : 1)
                    .map(hour -> Slot.of(Program.at(hour), Duration.ofMinutes(50)))
                    .toList();
            transactions.run(tx -> new Notice.Draft(
                            kind,
                            reader.id(),
                            tx.resources().all().getFirst(),
                            dates,
                            "/",
                            dates.size() > 1 ? Instant.now() : null)
                    .send(tx.outbox(), reader, "[detail]"));
            Eventually.until(() -> service.recipients().contains(reader.emailText()));
            var email = service.emails().stream()
                    .filter(mail -> mail.recipient().equals(reader.emailText()))
                    .findFirst()
                    .orElseThrow();
            visit("mail-" + kind, service.anonymous(), "/inbox/" + email.number());
            assertThat(page.text()).contains(new Texts(locale).get(kind.replace("series-", "weekly-") + ".title"));
        }
    }

    private static String classList(Sql database, String rows) {
        Instant start = latestStart(database, rows);
        String resource = database.value("select resource_id from " + rows + " order by starts_at desc limit 1");
        return "/studio/bookings?resource=%s&from=%s&to=%s"
                .formatted(resource, start, start.plus(Duration.ofMinutes(50)));
    }

    private static Instant latestStart(Sql database, String rows) {
        return Instant.ofEpochSecond(
                Long.parseLong(database.value("select extract(epoch from max(starts_at))::bigint from " + rows)));
    }

    private void upload(String csv, Texts texts) throws IOException {
        page.type(
                        "file",
                        Files.writeString(directory.resolve("members.csv"), csv).toString())
                .press(texts.get("texts.preview"));
    }

    private void visit(String name, Client client, String path) throws IOException {
        page.open(client, path);
        save(name);
    }

    private void save(String name) throws IOException {
        page.save("studio-" + name + "-" + language);
    }
}
