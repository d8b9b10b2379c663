package dev.bookpost.tests.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ApiGuideTest {

    private static final Path GUIDE = Shell.PROJECT.resolve("docs/booking/api.md");

    @Test
    void the_first_booking_leads_from_sign_up_to_an_email(@TempDir Path directory) throws Exception {
        try (Inbox inbox = new Inbox();
                Bookpost demo = Program.start(
                        TestDatabase.create("first_booking"),
                        inbox,
                        settings -> settings.requireConfirmedEmail = false)) {
            String script = codeBlocks("bash").getFirst().replace("localhost:8080", "127.0.0.1:" + demo.httpPort());

            String output = new Shell(directory, Map.of())
                    .run("bash", "-euo", "pipefail", "-c", script)
                    .expect(0);

            assertThat(output).contains("SENT").isEqualTo(codeBlocks("text").getFirst());
            assertThat(inbox.mails())
                    .anyMatch(caught -> caught.recipient().equals("bo@guide.example")
                            && caught.mail().getPlainText().contains("Practice room"));
        }
    }

    @Test
    void all_commands_print_what_the_guide_shows(@TempDir Path directory) throws Exception {
        try (Inbox inbox = new Inbox();
                Bookpost demo = Program.start(TestDatabase.create("api_guide"), inbox, settings -> {
                    settings.requireConfirmedEmail = false;
                    settings.adminEmail = new EmailAddress("site@studio.example");
                    settings.adminPassword = "a long password";
                })) {
            String script =
                    String.join("", codeBlocks("bash")).replace("localhost:8080", "127.0.0.1:" + demo.httpPort());

            String output = new Shell(directory, Map.of())
                    .run("bash", "-euo", "pipefail", "-c", script)
                    .expect(0);

            assertThat(output).isNotEmpty().isEqualTo(String.join("", codeBlocks("text")));
        }
    }

    private static List<String> codeBlocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(GUIDE))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
