package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.install.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** OpenAPI Generator writes a Java client from the file that the service serves, and a program uses only that client. */
@Tag("full")
@Tag("studio")
class GeneratedClientTest {
    private static final String OWNER = "owner@mail.example";
    private static final String PASSWORD = "long enough";

    @TempDir
    Path project;

    @AutoClose
    private final Inbox inbox = new Inbox();

    @AutoClose
    private final Bookpost service = Program.start(TestDatabase.createEmpty("generated_client"), inbox, settings -> {
        settings.adminEmail = new EmailAddress(OWNER);
        settings.adminPassword = PASSWORD;
    });

    @Test
    void it_books_reschedules_cancels_a_class_and_works_through_the_call_list()
            throws IOException, InterruptedException {
        Client visitor = new Client("http://127.0.0.1:" + service.httpPort(), null);
        FileSystemUtils.copyRecursively(Path.of("src/test/resources/client"), project);
        Files.writeString(
                project.resolve("openapi.yaml"),
                visitor.get("/openapi.yaml").response().body());
        String javaHome = System.getProperty("java.home");
        Shell shell = new Shell(project, Map.of("JAVA_HOME", javaHome, "MAVEN_OPTS", "-XX:TieredStopAtLevel=1"));
        shell.run("mvn", "-B", "-q", "compile", "dependency:copy-dependencies").expect(0);

        String classPath = "target/classes" + File.pathSeparator + "target/dependency/*";
        String printed = shell.run(
                        javaHome + "/bin/java", "-cp", classPath, "client.FrontDesk", visitor.url(), OWNER, PASSWORD)
                .expect(0);

        assertThat(printed.lines())
                .containsSequence(
                        "a resource with only a name is open: true",
                        "a patch keeps [mon, wed] [50]",
                        "a patch keeps Bookpost",
                        "booked: CONFIRMED",
                        "rescheduled to the listed slot: true",
                        "cancelled: 1",
                        "still bookable: false",
                        "call 010-0000-0001: CANCELLED",
                        "left to call: 0",
                        "own phone: 010-0000-0002");
    }
}
