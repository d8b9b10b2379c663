package dev.bookpost.domain.studio.emails;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.time.Slot;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CalendarEntryTest {

    private static final Instant START = Instant.parse("2026-12-18T10:00:00Z");

    @Test
    void a_text_cannot_begin_another_line_and_no_line_is_too_long() {
        String entry = entry("Legs; arms, back\\neck\n" + "가🧘".repeat(40)).text();
        assertThat(entry.lines()).allMatch(line -> line.getBytes(StandardCharsets.UTF_8).length <= 75);
        assertThat(entry.replace("\r\n ", "").lines())
                .contains("SUMMARY:Legs\\; arms\\, back\\\\neck\\n" + "가🧘".repeat(40))
                .contains("DTSTART:20261218T100000Z", "DTEND:20261218T105000Z", "STATUS:CONFIRMED")
                .noneMatch(line -> line.startsWith("LOCATION")); // there is none
    }

    @Test
    void an_address_cannot_add_a_property() {
        EmailAddress studio = new EmailAddress("studio@hangang.example");
        assertThat(entry("Yoga").invitation("REQUEST", studio, "o'neil?cc=b@mail.example").replace("\r\n ", "").lines())
                .contains("METHOD:REQUEST", "ORGANIZER:mailto:studio@hangang.example")
                .contains("ATTENDEE;PARTSTAT=ACCEPTED;RSVP=FALSE:mailto:o%27neil%3Fcc%3Db@mail.example");
    }

    private static CalendarEntry entry(String title) {
        return new CalendarEntry(
                UUID.randomUUID(), 0, BookingState.confirmed(START), Slot.of(START, Duration.ofMinutes(50)), title, "",
                "https://hangang.example/");
    }
}
