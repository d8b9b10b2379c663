package dev.bookpost.tests.timetable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.booking.TestStudio;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plays the mail server and the members: it accepts or defers emails, and members believe only the accepted ones. */
final class Expectations {
    static final String NOTHING = "no class";

    /** When a member will come, and what they expect to find. */
    record Expectation(Instant start, String plan) {}

    private final TestStudio studio;
    private final Map<UUID, Expectation> byBooking = new HashMap<>();
    private final Map<UUID, Map<UUID, Expectation>> byEmail = new HashMap<>();

    Expectations(TestStudio studio) {
        this.studio = studio;
    }

    static String plan(Slot slot, String hall) {
        return slot + " in " + hall;
    }

    void booked(Booking booking, String hall) {
        byBooking.put(booking.id(), new Expectation(booking.slot().start(), plan(booking.slot(), hall)));
    }

    /** Someone who got a seat from the waitlist expects nothing until they hear of it. */
    Expectation of(Booking booking) {
        return byBooking.getOrDefault(
                booking.id(), new Expectation(booking.slot().start(), NOTHING));
    }

    /** Call it after every change, while the bookings are still at the times that the new emails name. */
    void deliver(Map<Booking, Member> bookings, Set<String> deferred) {
        for (var row : studio.db.fetch(
                "select id, kind, reference, recipient, payload::text from email_outbox where kind in ('booking-confirmed', 'booking-changed', 'booking-cancelled', 'class-moved', 'details-changed') order by seq")) {
            UUID id = row.get("id", UUID.class);
            String recipient = row.get("recipient", String.class);
            String kind = row.get("kind", String.class);
            List<Booking> own = bookings.keySet().stream()
                    .filter(booking -> kind.startsWith("booking-")
                            ? booking.id().equals(row.get("reference"))
                            : booking.state().isLive()
                                    && bookings.get(booking).emailText().equals(recipient))
                    .toList();
            byEmail.computeIfAbsent(id, _ -> read(kind, row.get("payload", String.class), own));
            if (deferred.contains(recipient)) {
                studio.db.execute(
                        "update email_outbox set enqueued_at = now() - interval '5 minutes' where id = ?", id);
            } else {
                byBooking.putAll(byEmail.remove(id));
                studio.db.execute("delete from email_outbox where id = ?", id);
            }
        }
    }

    private static Map<UUID, Expectation> read(String kind, String payload, List<Booking> bookings) {
        Map<UUID, Expectation> said = new HashMap<>();
        Times times = new Times(new Texts(Locale.ENGLISH), ZoneOffset.UTC);
        boolean calledOff = kind.equals("booking-cancelled") || payload.contains("CALLED_OFF");
        String hall = payload.replaceFirst(".*(Hall \\d+).*", "$1");
        List<Slot> slots = slots(payload);
        for (Booking booking : bookings) {
            Instant start = booking.slot().start();
            slots.stream()
                    .filter(slot -> slot.start().equals(start))
                    .forEach(slot -> said.put(
                            booking.id(),
                            new Expectation(
                                    start, calledOff ? NOTHING : plan(withStatedEnd(slot, payload, times), hall))));
            if (payload.matches(".*couldn’t move[^.]*" + times.dayAndClock(start) + ".*")) {
                said.put(booking.id(), new Expectation(start, NOTHING));
            }
        }
        return said;
    }

    private static Slot withStatedEnd(Slot booked, String payload, Times times) {
        Matcher stated = Pattern.compile("now runs [^.]*?" + times.clock(booked.start()) + " – ([0-9:]+)")
                .matcher(payload);
        return stated.find()
                ? new Slot(
                        booked.start(),
                        booked.start()
                                .atZone(times.zone())
                                .with(LocalTime.parse(stated.group(1)))
                                .toInstant())
                : booked;
    }

    private static List<Slot> slots(String payload) {
        try {
            JsonNode json = new JsonMapper().readTree(payload);
            return (json.has("slot")
                            ? Stream.of(json.get("slot"))
                            : json.at("/notice/slots").valueStream())
                    .map(slot -> new Slot(
                            Instant.parse(slot.get("start").asText()),
                            Instant.parse(slot.get("end").asText())))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
