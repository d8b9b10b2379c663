package dev.bookpost.tests.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.TestDemo;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TourTest {
    @Test
    void the_tour_works_twice_in_a_row_and_sends_one_email_for_each_booking() {
        try (TestDemo demo = new TestDemo()) {
            Tourist tourist = new Tourist(demo.client, TestDemo.LINK);
            tourist.takeTour();
            tourist.takeTour();
            assertThat(demo.inbox.mails())
                    .map(caught -> caught.mail().getId())
                    .hasSize(4)
                    .doesNotHaveDuplicates();
            assertThat(demo.database.count("email where kind <> 'booking-reminder'"))
                    .isEqualTo(4);
            assertThat(demo.database.count("outbox_act where kind = 'RETRIED'"))
                    .as("retries that skip the back-off")
                    .isGreaterThanOrEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8})
    void the_tour_works_late_on_a_sunday_however_old_the_sample_is(int weeks) {
        ZoneId seoul = ZoneId.of("Asia/Seoul");
        Instant sunday = LocalDate.now(seoul)
                .with(TemporalAdjusters.next(DayOfWeek.SUNDAY))
                .plusWeeks(weeks)
                .atTime(23, 55)
                .atZone(seoul)
                .toInstant();
        try (TestDemo demo = new TestDemo(Clock.fixed(sunday, seoul))) {
            new Tourist(demo.client, TestDemo.LINK).takeTour();
        }
    }

    @Test
    void the_tour_works_after_a_failure_and_a_pause_were_left_on() {
        try (TestDemo demo = new TestDemo()) {
            Tourist tourist = new Tourist(demo.client, TestDemo.LINK);
            tourist.browser.send("/demo", "do=WRONG_PASSWORD");
            tourist.await("rejecting the password");
            tourist.browser.send("/console", "do=pause");
            new Tourist(demo.client, TestDemo.LINK).takeTour();
        }
    }

    @Test
    @Timeout(400)
    @Tag("full")
    @Tag("studio")
    void the_printed_link_works_after_a_restart_during_the_outage_but_not_under_serve(@TempDir Path directory)
            throws IOException {
        String oldLink;
        try (Started first = Started.of(directory, "demo", "Start here: ")) {
            assertThat(first.output)
                    .containsSubsequence("Inbox      at", "Studio     at", "Bookpost   at", "Start here");
            oldLink = first.link();
            new Tourist(first.client(), oldLink).goUntilOutage();
        }
        try (Started second = Started.of(directory, "demo", "Start here: ")) {
            assertThat(second.client().get(oldLink).expect(404).response().body())
                    .contains("changes at every start");
            Tourist tourist = new Tourist(second.client(), second.link());
            tourist.takeTour();
            assertThat(tourist.browser.open("/inbox"))
                    .as("includes the email from before")
                    .contains("?mail=3")
                    .doesNotContain("?mail=4");
        }
        try (Started serve = Started.of(directory, "serve", "Inbox      at")) {
            serve.client().get(serve.link()).expect(302);
            serve.client().get(serve.link().replace("inbox", "demo")).expect(404);
        }
    }

    /** A process, and its output up to a line that ends with a link. */
    private record Started(Process process, String output) implements AutoCloseable {
        static Started of(Path directory, String command, String lastLine) throws IOException {
            Path log = Files.createTempFile(directory, command, ".log");
            Process process = Cli.process(
                            "256m", command, "--embedded", "--http-port=0", "--data-dir=" + directory.resolve("data"))
                    .redirectOutput(log.toFile())
                    .start();
            Pattern complete = Pattern.compile("(?s)^.*" + lastLine + "[^\n]*\n");
            try {
                Eventually.within(
                        Duration.ofMinutes(2),
                        () -> !process.isAlive()
                                || complete.matcher(contentOf(log.toFile())).find());
                Matcher output = complete.matcher(Files.readString(log));
                assertThat(output.find()).as(Files.readString(log)).isTrue();
                return new Started(process, output.group());
            } catch (AssertionError e) {
                process.destroy();
                throw e;
            }
        }

        Client client() {
            return new Client(output.substring(output.lastIndexOf("http://"), output.lastIndexOf('/')), null);
        }

        String link() {
            return output.substring(output.lastIndexOf('/')).strip();
        }

        @Override
        public void close() {
            process.destroy();
            process.onExit().join();
        }
    }
}
