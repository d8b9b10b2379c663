package dev.bookpost.tests.bounces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.smtp.outbox.bounces.BounceParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BounceLimitsTest {

    private static final String ANN = "ann@mail.example";
    private static final String BOUNCE = Reports.bounce(ANN, "failed", "5.1.1", "");
    private static final int HEADERS_OF_BOUNCE = 6;
    private static final String MULTIPART = "Content-Type: multipart/mixed; boundary=b\n\n";

    private static List<BounceReport> parse(String message) throws IOException {
        return BounceParser.parse(new ByteArrayInputStream(message.getBytes(UTF_8)));
    }

    private static void assertRead(String message) throws IOException {
        assertThat(parse(message)).extracting(BounceReport::recipient).containsExactly(ANN);
    }

    private static void assertRefused(String message, String limit) {
        assertThatThrownBy(() -> parse(message))
                .isInstanceOf(BounceParser.LimitException.class)
                .hasMessageContaining(limit);
    }

    /** Repeats the middle until the message has the largest allowed size. */
    private static String largest(String start, String middle, String end) {
        return start + middle.repeat((BounceParser.MAX_BYTES - start.length() - end.length()) / middle.length()) + end;
    }

    @Test
    void the_header_lines_of_all_parts_are_limited_together() throws IOException {
        assertRead("a: b\r\n".repeat(10_000 - HEADERS_OF_BOUNCE) + BOUNCE);
        assertRefused("a: b\r\n".repeat(10_001 - HEADERS_OF_BOUNCE) + BOUNCE, "10,000 header lines");
        assertRefused("a: b\r\n" + " c\r\n".repeat(10_000) + BOUNCE, "10,000 header lines");
    }

    @Test
    void the_number_of_parts_is_limited() throws IOException {
        assertRead(BOUNCE.replace("--part--", "--part\r\n\r\n".repeat(96) + "--part--"));
        assertRefused(BOUNCE.replace("--part--", "--part\r\n\r\n".repeat(97) + "--part--"), "100 parts");
    }

    @Test
    @Tag("full")
    @Tag("load")
    void every_shape_of_the_largest_size_is_read_or_refused_in_a_small_heap(@TempDir Path folder) throws Exception {
        String report = "--b\nContent-Type: message/delivery-status\n\n" + "a:\n".repeat(36_000);
        Map<String, String> refused = Map.of(
                "headers", largest("", "a:\r\n", ""),
                "long-headers", largest("", "Subject: " + "x".repeat(4_000) + "\n", "\n"),
                "folded", largest("a:\n", " b\n", ""),
                "part-headers", largest(MULTIPART + "--b\n", "a:\n", ""),
                "parts", largest(MULTIPART, "--b\n\n", ""));
        Map<String, String> read = Map.of(
                "bounce", largest(BOUNCE.replace("--part--\r\n", ""), "x".repeat(76) + "\r\n", ""),
                "most-headers", largest(("Subject: " + "x".repeat(95) + "\n").repeat(10_000) + "\n", "x", ""),
                "parameters", largest("Content-Type: text/plain", ";a=b", "\n\n"),
                "encoded-words", largest("Subject:", " =?UTF-8?Q?x?=", "\n\n"),
                "boundary", largest("Content-Type: multipart/mixed\n\n--", "a", "\n\n"),
                "preamble", largest(MULTIPART, "\n", "--b\n\n"),
                "reports", largest(MULTIPART, report, ""),
                "originals",
                        largest(
                                MULTIPART + "--b\nContent-Type: message/feedback-report\n\nFeedback-Type: abuse\n",
                                report.replace("delivery-status", "rfc822"),
                                ""));
        List<String> arguments = new ArrayList<>(List.of("bounces", "read", "--dry-run"));
        for (Map<String, String> messages : List.of(refused, read)) {
            for (Map.Entry<String, String> message : messages.entrySet()) {
                arguments.add(Files.writeString(folder.resolve(message.getKey()), message.getValue())
                        .toString());
            }
        }
        Path output = folder.resolve("output");
        Process process = Cli.process("64m", arguments.toArray(String[]::new))
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(1));
        } finally {
            process.destroyForcibly();
        }
        String printed = Files.readString(output);
        refused.keySet().forEach(name -> assertThat(printed).contains(folder.resolve(name) + ": The message has more"));
        read.keySet().forEach(name -> assertThat(printed).contains(folder.resolve(name) + "  (dry run)"));
        assertThat(printed).containsPattern("hard .*" + ANN);
    }
}
