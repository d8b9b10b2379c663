package dev.bookpost.tests;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Inbox.CaughtMail;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.bootstrap.TestService;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.smtp.outbox.client.Relay.Security;
import dev.bookpost.tests.network.Ports;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

/** The whole program with the sample studio, started once for all tests that see it from outside. */
public final class Program {

    public static final String DATABASE = TestDatabase.create("program");
    public static final String INBOX_SECRET = "open";
    private static final Inbox INBOX = new Inbox();
    private static int managementPort;
    public static final Bookpost BOOKPOST = start(DATABASE, INBOX, settings -> {
        settings.requireConfirmedEmail = false;
        settings.throttleFactor = 100;
        managementPort = settings.managementPort = Ports.next();
    });

    public static final DSLContext DB = DSL.using(TestDatabase.pool(DATABASE), SQLDialect.POSTGRES);
    public static final Client NOBODY = new Client("http://127.0.0.1:" + BOOKPOST.httpPort(), null);

    /** Where health and metrics are. */
    public static final Client MONITOR = new Client("http://127.0.0.1:" + managementPort, null);

    private static final AtomicInteger MEMBERS = new AtomicInteger();
    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");

    /** All resources of the sample are open then, most of them from 7:00. */
    private static final LocalDate MONDAY =
            LocalDate.now(SEOUL).plusDays(2).with(TemporalAdjusters.next(DayOfWeek.MONDAY));

    private Program() {}

    /** Another one, for a test that needs other settings. */
    public static Bookpost start(String databaseUrl, Inbox inbox, Consumer<Settings> change) {
        return start(databaseUrl, inbox, Clock.systemUTC(), change);
    }

    public static Bookpost start(String databaseUrl, Inbox inbox, Clock clock, Consumer<Settings> change) {
        Settings settings = new Settings();
        settings.httpPort = 0;
        settings.secretKey = "a key for tests, long enough to be accepted";
        settings.publicUrl = "https://hangang.example";
        settings.dbUrl = databaseUrl;
        settings.smtpHost = "localhost";
        settings.smtpPort = inbox.port();
        settings.smtpSecurity = Security.NONE;
        settings.smtpUser = "studio";
        settings.smtpPassword = "secret";
        settings.mailFrom = new EmailAddress("studio@hangang.example");
        settings.operatorsMail = new EmailAddress("desk@hangang.example");
        change.accept(settings);
        return TestService.start(settings, inbox.toShow(INBOX_SECRET), clock);
    }

    /** Of nobody yet. */
    public static String newEmail() {
        return "member" + MEMBERS.incrementAndGet() + "@mail.example";
    }

    public static Client signUp(String email) {
        NOBODY.post("/api/members", signUpAs(email)).expect(201);
        return signIn(email);
    }

    public static Client signIn(String email) {
        return new Client(NOBODY.url(), NOBODY.post(
                "/api/sessions", "{'email': '%s', 'password': 'long enough'}".formatted(email)).text("token"));
    }

    public static String signUpAs(String email) {
        return "{'email': '%s', 'name': 'Min-ji', 'password': 'long enough'}".formatted(email);
    }

    /** @param role {@code OPERATOR} or {@code VIEWER} */
    public static Client staff(String email, String role) {
        Client staff = signUp(email);
        DB.execute("update member set role = ? where email = ?", role, email);
        return staff;
    }

    /** @return the id of a resource of the sample */
    public static String resource(String koreanName) {
        return DB.fetchValue("select id from resource where names->>'ko' = ?", koreanName).toString();
    }

    public static String booking(String resource, String times) {
        return times.replace("{", "{'resourceId': '" + resource + "', ");
    }

    /** @param hour on a Monday in Seoul, or of the days after it */
    public static String slot(int hour) {
        return slot(hour, 50);
    }

    public static String slot(int hour, int minutes) {
        return "{'start': '%s', 'end': '%s'}".formatted(at(hour), at(hour).plus(Duration.ofMinutes(minutes)));
    }

    public static Instant at(int hour) {
        return MONDAY.atStartOfDay(SEOUL).plusHours(hour).toInstant();
    }

    /** Waits until so many mails have reached the address, and shows them in the order in which they were written. */
    public static List<CaughtMail> mails(String email, int expected) {
        Eventually.until(() -> mailsSoFar(email).size() >= expected);
        List<?> ids = DB.fetchValues("select id::text from email where recipient = ? order by seq", email);
        return mailsSoFar(email).stream()
                .sorted(Comparator.comparing(mail -> ids.indexOf(mail.mail().getId().replaceAll("<|[.@].*", ""))))
                .toList();
    }

    /** @return the secret in the latest link to this page, as soon as there is one */
    public static String token(String email, String page) {
        Pattern link = Pattern.compile("/" + page + "\\?token=([\\w-]{43})");
        Eventually.until(() -> mailsSoFar(email).stream().anyMatch(mail -> link.matcher(textOf(mail)).find()));
        return mailsSoFar(email).reversed().stream()
                .flatMap(mail -> link.matcher(textOf(mail)).results())
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String textOf(CaughtMail mail) {
        return mail.mail().getPlainText();
    }

    private static List<CaughtMail> mailsSoFar(String email) {
        return INBOX.mails().stream().filter(mail -> mail.recipient().equals(email)).toList();
    }
}
