package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.bootstrap.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service's database of version 0.11. That release wrote it from empty, so it has nothing of the earlier formats. */
@Tag("slow")
class Format11UpgradeTest extends Format11Contract {

    private static JsonNode expected(String field) throws IOException {
        return ReleasedDatabase.FORMAT_11.unshiftedExpectations().required(field);
    }

    @Override
    String load() {
        return ReleasedDatabase.FORMAT_11.loadUnshifted().url();
    }

    @Override
    JsonNode expectedEmails() throws IOException {
        return expected("emails");
    }

    @Override
    String tablePrefix() {
        return "outbox_";
    }

    @Override
    ServiceHost start() throws IOException {
        return ServiceHost.start(database.url(), ReleasedDatabase.FORMAT_11, settings -> {});
    }

    /** They include a course, an ended workshop, three kinds of move, reused and returned visits, and corrections of the register. */
    @Test
    void the_bookings_classes_members_and_passes_are_as_they_were() throws IOException {
        try (ServiceHost studio = start()) {
            JsonNode answers = expected("answers");

            assertThat(expected("bookings")).hasSize(14).allMatch(id -> answers.has("/api/bookings/" + id.asText()));
            RecordedAnswers.assertSameAnswers(studio.service().operator(), answers);
        }
    }

    @Test
    void an_email_that_was_dismissed_in_case_it_bounces_stays_settled_when_it_does(@TempDir Path folder)
            throws IOException {
        startAndSendQueue();
        JsonNode email = having("laterBounce").getFirst();
        Path report = Files.writeString(
                folder.resolve("report.eml"), email.path("laterBounce").asText());

        Cli.on(database.url(), "bounces", "read", report.toString()).succeeded();

        assertThat(host.page(pageOf(email))).contains("Mailbox over quota");
        assertThat(listed("state=UNDELIVERED")).hasSameElementsAs(ReleasedLosses.idsOf(having("open")));
    }

    @Test
    void a_dump_of_a_running_outbox_sets_the_queued_emails_aside_too() throws IOException {
        assertDumpOfRunningOutboxIsRecognised();
    }
}
