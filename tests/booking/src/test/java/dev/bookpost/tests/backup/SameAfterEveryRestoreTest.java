package dev.bookpost.tests.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.alerts.RestoreAlert;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Sql;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One database is restored twice: with {@code bookpost restore}, and as a copy on which the runbook's statement is run. */
@Tag("slow")
@NullMarked
class SameAfterEveryRestoreTest {

    private static final String SIGN_IN = "{'email': 'boss@studio.example', 'password': 'long enough'}";
    private static final String LINKS = "select about from member_token where purpose in ('RESET', 'CONFIRM')";

    @AutoClose
    private final Inbox inbox = new Inbox();

    /** The tokens of a session and of the API, which may have been revoked since the backup. */
    private record Access(String session, String apiToken) {}

    /** What operators and the holders of old tokens find after the start. */
    private record Found(
            List<Integer> statusesOfOldTokens,
            List<String> links,
            List<String> alerts,
            String overview,
            List<String> setAside) {}

    @Test
    void the_console_the_alert_and_the_ended_access_are_the_same(@TempDir Path directory) {
        Sql original = Sql.emptyDatabase();
        Access access = grantAccess(original);
        int sentBefore = inbox.mails().size();
        original.execute("""
                delete from email_outbox;
                insert into email_outbox (id, kind, version, reference, recipient, locale, payload, due_at, next_attempt_at, expires_at)
                select gen_random_uuid(), kind, 1, member.id, 'ann@mail.example', 'en', '{}', now() + delay, now() + delay, now() + '9 days'
                from member, (values ('due', interval '-1 hour'), ('scheduled', '7 days')) emails (kind, delay);
                insert into member_token (digest, member_id, purpose, about, expires_at)
                select sha256(about::bytea), member.id, purpose, about, now() + life
                from member, (values ('RESET', 'queued', interval '9 days'), ('RESET', 'sent', '1 day'), ('CONFIRM', 'also sent', '1 day'))
                    links (purpose, about, life)""");
        String file = directory.resolve("backup").toString();
        Sql loaded = Sql.emptyDatabase();
        Cli.on(original.url(), "backup", file).succeeded();
        Cli.on(loaded.url(), "restore", file).succeeded();
        Sql dumped = original.copy();
        dumped.execute("update outbox_control set restored = true");

        Found afterCommand = startOn(loaded, access);

        assertThat(startOn(dumped, access)).isEqualTo(afterCommand);
        assertThat(afterCommand.statusesOfOldTokens()).containsExactly(401, 401);
        assertThat(afterCommand.links()).containsExactly("queued");
        assertThat(afterCommand.alerts()).singleElement().asString().contains("set aside: 1.");
        assertThat(afterCommand.overview()).contains("paused after a restore", "Review the restored emails");
        assertThat(afterCommand.setAside())
                .isEqualTo(original.column("select id from email_outbox where kind = 'due'"));
        assertThat(inbox.mails()).hasSize(sentBefore);
    }

    @Test
    void a_dump_that_is_only_detected_ends_no_access() {
        Sql database = Sql.emptyDatabase();
        Access access = grantAccess(database);
        database.execute("""
                delete from outbox_dispatcher;
                insert into outbox_dispatcher (id, relay_state, seen_at, written_at, table_oid)
                values (gen_random_uuid(), 'REACHABLE', now() - interval '8 hours', now() - interval '8 hours', 1)""");

        try (Bookpost service = start(database, settings -> {})) {
            assertThat(database.count("outbox_control where restored_at is not null"))
                    .isOne();
            assertThat(statuses(service, access)).containsExactly(200, 200);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_sessions_of_an_applications_console_end_too_but_sending_goes_on(boolean applicationStartsFirst) {
        Sql database = Sql.emptyDatabase();
        Consumer<Settings> forApplication = settings -> settings.outboxSchema = "bookpost";
        String session;
        try (Bookpost service = start(database, forApplication)) {
            session = signIn(service);
            assertThat(status(service, session)).isEqualTo(200);
        }
        database.execute("update bookpost.outbox_control set restored = true");
        if (applicationStartsFirst) {
            try (HikariDataSource pool = TestDatabase.pool(database.url())) {
                RestoreCheck.of(new JooqOutboxStore(pool, "bookpost")).require();
            }
        }

        try (Bookpost service = start(database, forApplication)) {
            assertThat(status(service, session)).isEqualTo(401);
            assertThat(database.count("bookpost.outbox_control where paused_since is null"))
                    .isOne();
            session = signIn(service);
        }
        try (Bookpost service = start(database, forApplication)) {
            assertThat(status(service, session)).isEqualTo(200);
        }
    }

    private Access grantAccess(Sql database) {
        try (Bookpost service = start(database, settings -> {})) {
            String session = signIn(service);
            String apiToken = new Client(urlOf(service), session)
                    .post("/api/tokens", "{'name': 'Site', 'role': 'operator', 'password': 'long enough'}")
                    .text("token");
            Access access = new Access(session, apiToken);
            assertThat(statuses(service, access)).containsExactly(200, 200);
            return access;
        }
    }

    private Found startOn(Sql database, Access access) {
        try (LogRecorder log = new LogRecorder(RestoreAlert.class.getName());
                Bookpost service = start(database, settings -> {})) {
            List<Integer> statuses = statuses(service, access);
            Browser operator = new Browser(new Client(urlOf(service), null));
            operator.send("/sign-in", "who=known", "email=boss@studio.example", "password=long enough");
            Eventually.until(() -> !log.messages().isEmpty() && database.count("outbox_dispatcher") > 0);
            return new Found(
                    statuses,
                    database.column(LINKS),
                    List.copyOf(log.messages()),
                    withoutTimes(operator.open("/console")),
                    Pattern.compile("(?<=mails/)[0-9a-f-]{36}")
                            .matcher(operator.open("/console/mails?state=DEAD&reason=RESTORED"))
                            .results()
                            .map(MatchResult::group)
                            .distinct()
                            .toList());
        }
    }

    /** Returns the words of a page, without its times and durations. */
    private static String withoutTimes(String page) {
        return page.replaceAll("<[^>]*>", " ")
                .replaceAll("\\d+:\\d+(:\\d+)?(\\h[AP]M)?|\\d+\\h(s|sec|seconds?|min|minutes?)\\b", "")
                .replaceAll("\\s+", " ");
    }

    private static List<Integer> statuses(Bookpost service, Access access) {
        return List.of(status(service, access.session()), status(service, access.apiToken()));
    }

    private static int status(Bookpost service, String token) {
        return new Client(urlOf(service), token).get("/api/outbox").status();
    }

    private static String signIn(Bookpost service) {
        return new Client(urlOf(service), null).post("/api/sessions", SIGN_IN).text("token");
    }

    private Bookpost start(Sql database, Consumer<Settings> change) {
        return Program.start(database.url(), inbox, change.andThen(settings -> {
            settings.adminEmail = new EmailAddress("boss@studio.example");
            settings.adminPassword = "long enough";
        }));
    }

    private static String urlOf(Bookpost service) {
        return "http://127.0.0.1:" + service.httpPort();
    }
}
