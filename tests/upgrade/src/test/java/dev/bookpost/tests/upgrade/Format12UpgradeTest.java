package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.providers.EventSource;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service's database of version 0.12. It was restored with {@code bookpost restore}, has announced that, and is still paused. */
@Tag("slow")
@NullMarked
class Format12UpgradeTest extends Format12Contract {

    private static final String QUEUE = "select id from email_outbox where not dead order by seq";

    private static JsonNode expected(String field) throws IOException {
        return ReleasedDatabase.FORMAT_12.unshiftedExpectations().required(field);
    }

    @Override
    String load() {
        return ReleasedDatabase.FORMAT_12.loadUnshifted().url();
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
        return ServiceHost.start(database.url(), ReleasedDatabase.FORMAT_12, settings -> {});
    }

    @Override
    void startAndSendQueue() throws IOException {
        ServiceHost studio = start();
        host = studio;
        studio.service().operator().post("/api/outbox/resume", "").expect(200);
        awaitQueue();
    }

    /** The JSON file does not list the reminders. */
    @Override
    List<String> scheduledIds() {
        List<String> ids = new ArrayList<>(super.scheduledIds());
        ids.addAll(database.column("select id from email_outbox where kind = 'booking-reminder'"));
        return ids;
    }

    @Test
    void sending_is_still_paused_because_of_the_restore() throws IOException {
        List<String> queued = database.column(QUEUE);
        host = start();

        assertThat(host.page("")).contains("Sending is paused after a restore");
        host.close();
        assertThat(host.sent()).isEmpty();
        assertThat(database.column(QUEUE)).isNotEmpty().isEqualTo(queued);
    }

    /** They include a course booked as a series, held seats, two waitlists, a pass whose class was changed, and a called-off booking. */
    @Test
    void the_bookings_classes_members_passes_and_events_are_as_they_were() throws IOException {
        try (ServiceHost studio = start()) {
            JsonNode answers = expected("answers");

            assertThat(expected("bookings")).hasSize(13).allMatch(id -> answers.has("/api/bookings/" + id.asText()));
            RecordedAnswers.assertSameAnswers(studio.service().operator(), answers);
        }
    }

    @Test
    void a_later_event_finds_its_email_by_the_providers_id_alone() throws IOException {
        JsonNode email = having("laterEvent").getFirst();
        try (EventSource brevo = EventSource.of("brevo");
                ServiceHost studio = ServiceHost.start(
                        database.url(),
                        ReleasedDatabase.FORMAT_12,
                        settings -> settings.providers.mailFallbackUrl = brevo.url())) {
            Client operator = studio.service().operator();

            int status = brevo.sign(email.path("laterEvent").toString(), Instant.now())
                    .postTo(operator.url());

            assertThat(status).isEqualTo(200);
            JsonNode bounce = operator.get("/api/outbox/" + email.path("id").asText())
                    .json()
                    .path("bounce");
            assertThat(bounce.path("type").asText()).isEqualTo("soft");
            assertThat(bounce.path("status").asText()).isEqualTo("5.2.2");
        }
    }

    @Test
    void a_dump_of_a_running_outbox_sets_the_queued_emails_aside_too() throws IOException {
        assertDumpOfRunningOutboxIsRecognised();
    }
}
