package dev.bookpost.tests.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.network.Ports;
import io.javalin.Javalin;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests every GET route of the router from a service with a small heap and a large database. */
@Tag("full")
@Tag("members")
class LargeStudioTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** Routes that need a link from an email, a logo, an unsent email, the demo, or an installation without an operator. */
    private static final Pattern NEVER_SERVED =
            Pattern.compile("/(confirm|reset|unsubscribe|assets/img/logo.png|inbox.*|demo.*|.*\\{id}/preview|setup.*)");

    /** Member 0 is the operator. Member 1 stands for all walk-ins, and has 10,000 past bookings. */
    private static final String DATA = """
            insert into member (id, email, name, phone, locale, time_zone, email_confirmed, role)
            select md5('member' || i)::uuid, i || '@mail.example', 'Member ' || i, '010-' || i, 'en', 'UTC', true,
                   case i when 0 then 'OPERATOR' else 'MEMBER' end
            from generate_series(0, 19999) i;
            insert into member_token (digest, member_id, purpose, about, expires_at)
            select sha256(i::text::bytea), md5('member' || i)::uuid, 'SESSION', 'test', now() + interval '1 day'
            from generate_series(0, 1) i;
            insert into member_pass (id, member_id, visits, valid_until, resource_ids)
            select id, id, 2, current_date + 7, '{}' from member;
            insert into resource (id, names, time_zone, capacity, lengths, every_minutes, teacher, requires_pass, hours)
            select md5('class' || i)::uuid, jsonb_build_object('en', 'Class ' || i), 'UTC', 20, '{50}', 60,
                   'Teacher' || i, true,
                   (select jsonb_object_agg(day, '09:00-15:00') from unnest('{mon,tue,wed,thu,fri}'::text[]) day)
            from generate_series(0, 1) i;
            insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, status,
                                 hold_until, request, revision, status_fixed_at, created_at)
            select md5('booking' || i)::uuid, md5('class' || i % 2)::uuid, 1 + i / 2 % 20,
                   md5('member' || case when i % 10 = 0 and at < now() then 1 else 2 + i % 19998 end)::uuid, '',
                   at, at + interval '50 min', at + interval '50 min',
                   case when held then 'PENDING' else 'CONFIRMED' end, case when held then at end, 0, 0, now(), now()
            from generate_series(0, 199999) i,
            lateral (select date_trunc('day', now(), 'UTC') + (i / 280 - 365) * interval '24 h'
                            + (9 + i / 40 % 7) * interval '1 h' as at) start,
            lateral (select i % 10 = 1 and at > now() + interval '1 day' as held) request;
            insert into waitlist_entry (id, resource_id, member_id, starts_at, ends_at)
            select id, resource_id, md5('member' || 2 + abs(hashtext(id::text)) % 19998)::uuid, starts_at, ends_at
            from booking where unit <= 4 and starts_at > now() + interval '1 day'
            on conflict do nothing;
            insert into email_history (id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
                                       finished_at, attempt_count, uncertain, state, log)
            select booking.id, row_number() over (), case when unit > 10 then 'booking-confirmed' else 'receipt' end,
                   booking.id, booking.id, email, 'en',
                   now(), now(), now(), 0, false, 'SENT', '[]'
            from booking join member on member.id = member_id;
            insert into calendar_feed (id, digest, owner_id, scope, teacher)
            select gen_random_uuid(), sha256(scope::bytea), md5('member' || owner)::uuid, scope, teacher
            from (values ('STUDIO', 0, ''), ('TEACHER', 0, 'Teacher0'), ('MEMBER', 1, '')) feed (scope, owner, teacher);
            analyze""";

    /** This test's classes that began with bookings, and those that its timetable offers in the coming year. */
    private static final String CLASSES_IN_FEED = """
            (select resource_id, starts_at from booking
             where ends_at > now() - interval '30 days' and starts_at < now()
             union
             select resource.id, (day + hour * interval '1 h') at time zone 'UTC'
             from resource, generate_series(9, 14) hour,
                  generate_series(date_trunc('day', now() at time zone 'UTC'),
                                  now() at time zone 'UTC' + interval '366 days', interval '1 day') day
             where teacher like 'Teacher%' and extract(isodow from day) <= 5) class""";

    private static final String WALK_INS_IN_FEED =
            "booking where member_id = md5('member1')::uuid and ends_at > now() - interval '30 days'";

    private static final String CAPTURED = """
            From: studio@mail.example
            To: 1@mail.example
            Subject: Receipt
            Content-Type: multipart/mixed; boundary=part

            --part
            Content-Type: text/html

            <p>Thank you.</p>
            --part
            Content-Type: text/plain
            Content-Disposition: attachment; filename=receipt.txt

            Paid
            --part--
            """;

    @TempDir
    Path directory;

    private final Sql database = Sql.sampleDatabase();
    private final int port = Ports.next();

    @Test
    void every_get_route_answers_in_a_heap_of_154_megabytes() throws Exception {
        List<String> routes = routes();
        assertThat(routes).contains("/calendar.ics", "/studio/bookings", "/api/bookings/export");
        database.execute(DATA);
        addCapturedEmail();
        List<String> failures = new ArrayList<>();
        Process service = start();
        try {
            for (String route : routes) {
                long began = System.nanoTime();
                Optional<String> failure = check(route);
                failure.ifPresent(text -> failures.add(route + ": " + text));
                System.out.printf("%s: %s (%.1f s)%n", route, failure.orElse("ok"), (System.nanoTime() - began) / 1e9);
                if (!service.isAlive() || (failure.isPresent() && service.waitFor(2, TimeUnit.SECONDS))) {
                    failures.add(route + ": the process exited");
                    service = start();
                }
            }
            checkStreamsAreComplete();
        } finally {
            service.destroyForcibly().waitFor();
        }
        assertThat(failures).isEmpty();
    }

    /** Gives the console's inbox an email to show, in the encoding of the capture gateway. */
    private void addCapturedEmail() throws IOException {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(Base64.getEncoder().wrap(encoded))) {
            out.write(CAPTURED.getBytes(UTF_8));
        }
        database.execute("""
                insert into email_capture (email_id, recipient, addresses, captured_at, bytes, subject, message)
                select md5('booking199990')::uuid, '1@mail.example', '', now(), 1, text, text
                from (values ('{"token":"%s"}')) encoded (text)""".formatted(encoded.toString(UTF_8)));
    }

    /** A streamed response has its status before anything can go wrong. */
    private void checkStreamsAreComplete() throws IOException, InterruptedException {
        assertThat(count("/api/bookings/export", "")).isEqualTo(200_001);
        assertThat(count("/api/members/export", "")).isEqualTo(20_001);
        assertThat(count("/console/export?kind=receipt", "")).isEqualTo(100_001);
        // The margins allow for the classes that begin, or leave the feed's 30 days, while it is read.
        assertThat(count("/calendar.ics?token=STUDIO", "SUMMARY:Class"))
                .isCloseTo(database.count(CLASSES_IN_FEED), Offset.offset(2L));
        assertThat(count("/calendar.ics?token=MEMBER", "UID:"))
                .isCloseTo(database.count(WALK_INS_IN_FEED), Offset.offset(4L));
    }

    private long count(String path, String prefix) throws IOException, InterruptedException {
        HttpRequest request =
                new Client("http://127.0.0.1:" + port, "0").request(path).build();
        try (Stream<String> lines = HTTP.send(request, BodyHandlers.ofLines()).body()) {
            return lines.filter(line -> line.startsWith(prefix)).count();
        }
    }

    private static List<String> routes() throws IOException {
        try (Inbox inbox = new Inbox();
                Bookpost service = Program.start(Sql.sampleDatabase().url(), inbox, settings -> {})) {
            Javalin server =
                    (Javalin) assertThat(service).extracting("http.javalin").actual();
            return server.unsafe.internalRouter.allHttpHandlers().stream()
                    .filter(route -> route.endpoint.method.name().equals("GET"))
                    .map(route -> route.endpoint.path)
                    .toList();
        }
    }

    /** Some request must succeed, or the route has parameters that this test has yet to learn. */
    private Optional<String> check(String route) throws InterruptedException {
        boolean served = false;
        String path = path(route);
        for (String query : queries(route)) {
            for (String session : List.of("0", "1")) {
                HttpRequest request = new Client("http://127.0.0.1:" + port, session)
                        .request(path + "?" + query)
                        .timeout(Duration.ofMinutes(2))
                        .build();
                try {
                    HttpResponse<Void> response = HTTP.send(request, BodyHandlers.discarding());
                    int status = response.statusCode();
                    if (status >= 500 || status == 429) {
                        return Optional.of(status + " for " + query);
                    }
                    served |= status < 400
                            && !response.headers()
                                    .firstValue("Location")
                                    .orElse("")
                                    .contains("sign-in");
                } catch (IOException e) {
                    return Optional.of(e + " for " + query);
                }
            }
        }
        return served || NEVER_SERVED.matcher(route).matches() ? Optional.empty() : Optional.of("never served");
    }

    private String path(String route) {
        String booking = id("booking199990");
        return route.replaceFirst("(?<=/members/)\\{id}", id("member1"))
                .replaceFirst("(?<=/resources/)\\{id}", id("class0"))
                .replace("{id}", booking) // also the id of its email
                .replace("{number}", "1")
                .replace("{month}", YearMonth.now(ZoneOffset.UTC).toString());
    }

    /** Routes ignore the parameters of other routes, so each gets all of them. */
    private List<String> queries(String route) {
        if (route.equals("/calendar.ics")) {
            return List.of("token=STUDIO", "token=TEACHER", "token=MEMBER");
        }
        if (route.equals("/console/export")) {
            return List.of("", "kind=receipt"); // twice the limit, and exactly the limit
        }
        if (route.endsWith("/export")) {
            return List.of(""); // everything
        }
        Instant start = LocalDate.now(ZoneOffset.UTC)
                .with(TemporalAdjusters.next(DayOfWeek.MONDAY))
                .atTime(10, 0)
                .toInstant(ZoneOffset.UTC);
        String widest = "all=1&past=all&weeks=52&minutes=50&start=" + start;
        String always = "&from=1900-01-01T00:00:00Z&to=9999-01-01T00:00:00Z";
        String resource = "&resource=" + id("class0") + "&resourceId=" + id("class0");
        return List.of(
                "",
                widest + always,
                widest + always + resource + "&limit=200&query=m&who=m",
                widest + "&limit=2147483647",
                widest + "&from=" + start + "&to=" + start.plus(Duration.ofDays(31)),
                widest + "&from=" + start + "&to=" + start.plus(Duration.ofDays(365)) + resource);
    }

    private String id(String name) {
        return database.value("select md5('" + name + "')::uuid");
    }

    private Process start() throws IOException {
        Path log = directory.resolve("log");
        ProcessBuilder command = Cli.process("154m", "serve", "--embedded", "--db-url", database.url());
        command.command().add(1, "-XX:+ExitOnOutOfMemoryError");
        command.environment()
                .putAll(Map.of(
                        "BOOKPOST_HTTP_PORT", String.valueOf(port),
                        "BOOKPOST_DATA_DIR", directory.resolve("data").toString(),
                        "BOOKPOST_THROTTLE_FACTOR", "100"));
        Process service = command.redirectOutput(log.toFile()).start();
        Eventually.within(
                Duration.ofMinutes(2),
                () -> !service.isAlive() || contentOf(log.toFile()).contains("Listening"));
        assertThat(log).content().contains("Listening");
        return service;
    }
}
