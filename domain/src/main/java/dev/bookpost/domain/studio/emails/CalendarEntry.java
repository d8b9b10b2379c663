package dev.bookpost.domain.studio.emails;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.time.Slot;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A booking in somebody's calendar (RFC 5545): one entry for its whole life, whose latest revision holds.
 *
 * @param link to the page of the booking
 */
public record CalendarEntry(
        UUID bookingId, int revision, BookingState state, Slot slot, String title, String location, String link) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern SPECIAL = Pattern.compile("[\\\\;,]");
    private static final Pattern NOT_PLAIN = Pattern.compile("[^a-z0-9.@_-]");
    private static final int MAX_LINE_BYTES = 75;

    /** Joins the room and the street address, so that a calendar can show a map. Either may be empty. */
    public static String place(String room, String address) {
        return Stream.of(room, address).flatMap(String::lines).filter(line -> !line.isBlank())
                .collect(Collectors.joining(", "));
    }

    /** Names the studio, because a member's calendar has entries from many places. */
    public static String title(String resource, String studio) {
        return resource + " · " + studio;
    }

    /** Writes several entries to one file that the member opens. */
    public static String file(List<CalendarEntry> entries) {
        return calendar(List.of(), entries.stream().flatMap(entry -> entry.event(entry.status(), List.of())));
    }

    /** For a file that the member opens. */
    public String text() {
        return write(status(), List.of(), List.of());
    }

    /**
     * For a mail, by which calendars keep up.
     *
     * @param method {@code REQUEST} adds or changes the entry, {@code CANCEL} removes it
     */
    public String invitation(String method, EmailAddress organizer, String member) {
        return write(method.equals("REQUEST") ? "CONFIRMED" : "CANCELLED", List.of("METHOD:" + method), List.of(
                "ORGANIZER:" + mailto(organizer.value()),
                "ATTENDEE;PARTSTAT=ACCEPTED;RSVP=FALSE:" + mailto(member)));
    }

    /** Writes a calendar to subscribe to, one line at a time with its line break. Its events have the same UIDs as those in emails. */
    public static Stream<String> feedLines(String name, Stream<CalendarEntry> entries) {
        return lines(
                List.of("X-WR-CALNAME:" + escape(name), "REFRESH-INTERVAL;VALUE=DURATION:PT1H"),
                entries.flatMap(entry -> entry.event(entry.status(), List.of())));
    }

    private String status() {
        return state.status() == Status.PENDING ? "TENTATIVE" : state.isLive() ? "CONFIRMED" : "CANCELLED";
    }

    private String write(String status, List<String> ofCalendar, List<String> ofEvent) {
        return calendar(ofCalendar, event(status, ofEvent));
    }

    private Stream<String> event(String status, List<String> ofEvent) {
        Stream<String> event = Stream.of(
                "BEGIN:VEVENT",
                "UID:" + bookingId,
                "SEQUENCE:" + revision,
                "DTSTAMP:" + TIME.format(state.fixedAt()),
                "DTSTART:" + TIME.format(slot.start()),
                "DTEND:" + TIME.format(slot.end()),
                "SUMMARY:" + escape(title),
                location.isEmpty() ? "" : "LOCATION:" + escape(location),
                "URL:" + link,
                "STATUS:" + status);
        return Stream.of(event, ofEvent.stream(), Stream.of("END:VEVENT")).flatMap(lines -> lines);
    }

    private static String calendar(List<String> properties, Stream<String> events) {
        return lines(properties, events).collect(Collectors.joining());
    }

    private static Stream<String> lines(List<String> properties, Stream<String> events) {
        Stream<String> start = Stream.of("BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Bookpost//EN");
        return Stream.of(start, properties.stream(), events, Stream.of("END:VCALENDAR"))
                .flatMap(lines -> lines)
                .filter(line -> !line.isEmpty())
                .map(line -> fold(line) + "\r\n");
    }

    private static String escape(String text) {
        return SPECIAL.matcher(text).replaceAll("\\\\$0").replace("\n", "\\n");
    }

    private static String mailto(String address) {
        return "mailto:" + NOT_PLAIN.matcher(address)
                .replaceAll(character -> "%%%02X".formatted((int) character.group().charAt(0)));
    }

    /** Lines are counted in bytes, and no character may be cut. */
    private static String fold(String line) {
        int bytes = line.getBytes(StandardCharsets.UTF_8).length;
        if (bytes <= MAX_LINE_BYTES) {
            return line;
        }
        int piece = bytes == line.length() ? MAX_LINE_BYTES - 1 : MAX_LINE_BYTES / 4; // a character has at most four
        StringBuilder folded = new StringBuilder();
        int start = 0;
        while (line.codePointCount(start, line.length()) > piece) {
            int end = line.offsetByCodePoints(start, piece);
            folded.append(line, start, end).append("\r\n ");
            start = end;
        }
        return folded.append(line, start, line.length()).toString();
    }
}
