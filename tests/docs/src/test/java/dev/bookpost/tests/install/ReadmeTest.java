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
class ReadmeTest {

    private static final Path README = Shell.PROJECT.resolve("README.md");

    @Test
    void the_curl_example_leads_from_sign_up_to_an_email(@TempDir Path directory) throws Exception {
        try (Inbox inbox = new Inbox();
                Bookpost demo = Program.start(
                        TestDatabase.create("readme"), inbox, settings -> settings.requireConfirmedEmail = false)) {
            String script = codeBlock("bash").replace("localhost:8080", "127.0.0.1:" + demo.httpPort());

            String output = new Shell(directory, Map.of())
                    .run("bash", "-euo", "pipefail", "-c", script)
                    .expect(0);

            assertThat(output).contains(codeBlock("json"));
            assertThat(inbox.mails())
                    .anyMatch(caught -> caught.recipient().equals("ann@readme.example")
                            && caught.mail().getPlainText().contains("Practice room"));
        }
    }

    @Test
    void the_commands_of_the_api_guide_print_what_it_shows(@TempDir Path directory) throws Exception {
        Path guide = Shell.PROJECT.resolve("docs/booking/api.md");
        try (Inbox inbox = new Inbox();
                Bookpost demo = Program.start(TestDatabase.create("api_guide"), inbox, settings -> {
                    settings.requireConfirmedEmail = false;
                    settings.adminEmail = new EmailAddress("site@studio.example");
                    settings.adminPassword = "a long password";
                })) {
            String script = String.join("", codeBlocks(guide, "bash"))
                    .replace("localhost:8080", "127.0.0.1:" + demo.httpPort());

            String output = new Shell(directory, Map.of())
                    .run("bash", "-euo", "pipefail", "-c", script)
                    .expect(0);

            assertThat(output).isNotEmpty().isEqualTo(String.join("", codeBlocks(guide, "text")));
        }
    }

    private static String codeBlock(String language) throws IOException {
        return codeBlocks(README, language).getFirst();
    }

    private static List<String> codeBlocks(Path page, String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
