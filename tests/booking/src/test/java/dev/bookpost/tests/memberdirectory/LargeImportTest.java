package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.network.Ports;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Tag("members")
class LargeImportTest {
    @TempDir
    Path directory;

    @Test
    void fifty_thousand_rows_fit_in_a_heap_of_256_megabytes() throws Exception {
        int port = Ports.next();
        Path log = directory.resolve("log");
        ProcessBuilder command = Cli.process(
                "256m", "serve", "--embedded", "--db-url", Sql.sampleDatabase().url());
        command.environment()
                .putAll(Map.of(
                        "BOOKPOST_HTTP_PORT",
                        String.valueOf(port),
                        "BOOKPOST_DATA_DIR",
                        directory.resolve("data").toString(),
                        "BOOKPOST_ADMIN_EMAIL",
                        "owner@mail.example",
                        "BOOKPOST_ADMIN_PASSWORD",
                        "long enough"));
        Process service = command.redirectOutput(log.toFile()).start();
        try {
            Eventually.within(
                    Duration.ofMinutes(2),
                    () -> !service.isAlive() || contentOf(log.toFile()).contains("Listening"));
            assertThat(log).content().contains("Listening");
            Client visitor = new Client("http://127.0.0.1:" + port, null);
            Client owner = new Client(
                    visitor.url(),
                    visitor.post("/api/sessions", "{'email': 'owner@mail.example', 'password': 'long enough'}")
                            .text("token"));
            String hugeRecord = "Name,Note\nAnn" + (",".repeat(1_000) + "\"\n\"").repeat(5_000);
            assertThat(upload(owner, hugeRecord).expect(400).json().toString()).contains("longer than 65,536");
            ImportBrowser preview = new ImportBrowser(owner, csv(50_000, "010"));
            assertThat(preview.text()).as(() -> contentOf(log.toFile())).contains("New 50,000");
            assertThat(preview.choose("column5=IGNORED").text())
                    .as(() -> contentOf(log.toFile()))
                    .contains("New 50,000", "Passes 0");

            Client.Answer first = upload(owner, 50_000, "010").expect(200);
            assertThat(first.text("created")).isEqualTo("50000");
            assertThat(first.text("passes")).isEqualTo("50000");
            assertThat(upload(owner, 50_000, "010").expect(200).text("unchanged"))
                    .isEqualTo("50000");
            ImportBrowser replacing = new ImportBrowser(owner, csv(50_000, "011")).choose("replace=1");
            assertThat(replacing.text()).as(() -> contentOf(log.toFile())).contains("Changed 50,000");
            assertThat(replacing.save().text())
                    .as(() -> contentOf(log.toFile()))
                    .contains("Import complete");
            assertThat(upload(owner, 50_001, "010").expect(400).json().toString())
                    .contains("at most 50,000 rows");
            assertThat(Client.send(owner.request("/api/members/export").timeout(ImportBrowser.TIMEOUT))
                            .response()
                            .body())
                    .hasLineCount(50_002);
        } finally {
            service.destroyForcibly().waitFor();
        }
    }

    private static Client.Answer upload(Client owner, int rows, String prefix) {
        return upload(owner, csv(rows, prefix));
    }

    private static String csv(int rows, String prefix) {
        return IntStream.range(0, rows)
                .mapToObj(n -> "회원 %s,member%s@mail.example,%s-%s,%s,5".formatted(n, n, prefix, n, "note ".repeat(25)))
                .collect(Collectors.joining("\n", "이름,이메일,연락처,메모,잔여 횟수\n", ""));
    }

    private static Client.Answer upload(Client owner, String csv) {
        return Client.send(owner.request("/api/members/import?invite")
                .timeout(ImportBrowser.TIMEOUT)
                .header("Content-Type", "text/csv")
                .POST(BodyPublishers.ofString(csv)));
    }
}
