package dev.bookpost.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.smtp.MockProvider;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Anything that enqueue accepts can be sent by {@code serve} in a small heap. */
class SmallHeapTest {

    private static final int MIB = 1024 * 1024;
    private static final String SECRET_KEY = "0123456789abcdef0123456789abcdef";
    private static final int EMAILS = Integer.getInteger("large.emails", 200);
    private static final int API_EMAILS = EMAILS / 10;

    /** A backlog takes minutes of CPU time, and shares the cores with other long tests. */
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    /** The shapes of the largest emails. */
    enum Largest {
        KOREAN_TEXT_AND_ATTACHMENT,
        /** JSON stores each control character in six bytes. */
        CONTROL_CHARACTERS_AND_ATTACHMENT,
        COMPLETE_MESSAGE,
        ENCRYPTED_CONTROL_CHARACTERS_AND_ATTACHMENT;

        MailOutboxBuilder configure(MailOutboxBuilder builder) {
            return this == ENCRYPTED_CONTROL_CHARACTERS_AND_ATTACHMENT ? builder.secretKey(SECRET_KEY) : builder;
        }

        OutgoingEmail email() throws IOException, MessagingException {
            byte[] file = new byte[5 * MIB];
            new Random(1).nextBytes(file);
            if (this == COMPLETE_MESSAGE) {
                String body = ("x".repeat(78) + "\r\n").repeat((8 * MIB - 400) / 80);
                byte[] source = ("From: hello@shop.example\r\nTo: large@mail.example\r\n\r\n" + body).getBytes(UTF_8);
                return OutgoingEmail.copiesOf(new MimeMessage(null, new ByteArrayInputStream(source)))
                        .getFirst();
            }
            String text = "한글" + (this == KOREAN_TEXT_AND_ATTACHMENT ? "x" : "\1").repeat(MIB - 6);
            return OutgoingEmail.to("large@mail.example")
                    .subject("Large")
                    .text(text)
                    .html(text)
                    .attach("파일.bin", "application/octet-stream", file);
        }
    }

    @ParameterizedTest
    @Tag("full")
    @Tag("backlogs")
    @EnumSource
    void a_backlog_of_the_largest_emails_is_sent_in_154_megabytes(Largest shape, @TempDir Path folder)
            throws IOException, MessagingException, SQLException, GeneralSecurityException {
        Sql database = Sql.sampleDatabase();
        enqueue(database, shape, EMAILS);
        Path log = folder.resolve("log");
        try (MockProvider provider = new MockProvider()) {
            provider.script = (stage, argument) -> {
                provider.accepted.clear(); // they would fill this JVM's heap
                provider.uploads.clear();
                return null;
            };
            serve(database, folder, "--smtp-host=127.0.0.1", "--smtp-port=" + provider.port(), "--smtp-security=none");
        }
        assertThat(database.count("email_history where state = 'SENT' and attempt_count = 0"))
                .as(Files.readString(log))
                .isEqualTo(EMAILS + 1);
    }

    /** Postmark refuses the emails with control characters, whose JSON is over its limit. */
    @ParameterizedTest
    @Tag("full")
    @Tag("limits")
    @CsvSource({
        "ses, ENCRYPTED_CONTROL_CHARACTERS_AND_ATTACHMENT",
        "ses, COMPLETE_MESSAGE",
        "resend, ENCRYPTED_CONTROL_CHARACTERS_AND_ATTACHMENT",
        "resend, COMPLETE_MESSAGE",
        "postmark, KOREAN_TEXT_AND_ATTACHMENT"
    })
    void they_are_also_sent_through_an_api(String name, Largest shape, @TempDir Path folder)
            throws IOException, MessagingException, SQLException, GeneralSecurityException {
        Sql database = Sql.sampleDatabase();
        enqueue(database, shape, API_EMAILS);
        try (StandIn provider = StandIn.of(name)) {
            provider.keepsRequests = false;
            serve(database, folder, "--mail-url=" + provider.url());
        }
        assertThat(database.count("email_history where state = 'SENT' and attempt_count = 0"))
                .as(Files.readString(folder.resolve("log")))
                .isEqualTo(API_EMAILS + 1);
    }

    private static void serve(Sql database, Path folder, String... provider)
            throws IOException, GeneralSecurityException {
        ProcessBuilder serve = Cli.process(
                "154m",
                "serve",
                "--db-url=" + database.url(),
                "--http-port=0",
                "--public-url=https://shop.example",
                "--mail-from=hello@shop.example",
                "--secret-key=" + SECRET_KEY,
                "--dkim-selector=test",
                "--dkim-key=" + writeKey(folder));
        serve.command().addAll(List.of(provider));
        serve.command().remove("-XX:TieredStopAtLevel=1"); // encoding and signing gigabytes needs the full JIT compiler
        serve.command().addAll(1, List.of("-XX:+ExitOnOutOfMemoryError"));
        Process service = serve.redirectOutput(folder.resolve("log").toFile()).start();
        try {
            Eventually.within(PATIENCE, () -> !service.isAlive() || isDrained(database, service));
        } finally {
            service.destroyForcibly();
        }
    }

    private static boolean isDrained(Sql database, Process service) {
        service.onExit().completeOnTimeout(service, 1, TimeUnit.SECONDS).join(); // each look opens a connection
        return database.count("email_outbox where not dead") == 0;
    }

    private static void enqueue(Sql database, Largest shape, int count)
            throws SQLException, IOException, MessagingException {
        try (HikariDataSource pool = TestDatabase.pool(database.url());
                JdbcMailOutbox outbox = shape.configure(MailOutbox.builder(pool))
                        .schema("public")
                        .skipMigrations()
                        .from("hello@shop.example")
                        .build();
                Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            outbox.enqueue(connection, shape.email());
            connection.commit();
            database.execute("""
                    insert into email_outbox (kind, version, reference, recipient, locale, payload)
                    select kind, version, reference, recipient, locale, payload
                    from email_outbox, generate_series(2, %d)""".formatted(count));
            outbox.enqueue(connection, HostApplication.welcome(HostApplication.ANN));
            connection.commit();
        }
    }

    private static Path writeKey(Path folder) throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        String key = Base64.getMimeEncoder()
                .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
        return Files.writeString(
                folder.resolve("dkim.pem"), "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
    }
}
