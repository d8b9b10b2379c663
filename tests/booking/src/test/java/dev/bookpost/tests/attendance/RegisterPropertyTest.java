package dev.bookpost.tests.attendance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mixes bookings, late changes, attendance, closures and corrections, and compares what members read with their passes and the register. */
@Tag("slow")
class RegisterPropertyTest extends ClockFixture {
    private static final List<String> DID_NOT_TAKE_PLACE =
            List.of("didn’t take place", "we were closed", "we’re closed", "no longer meets");
    private static final List<String> USED = List.of("This uses 1 visit", "1 visit won’t be returned");

    private final UUID yoga = yoga(OpeningHours.DAYS.stream()
            .map(day -> "'" + day + "': '12:00-13:00, 15:00-16:00'")
            .collect(Collectors.joining(", ")));
    private final List<Person> members = List.of(ann, bo, memberWithPass("Cleo"));
    private final Random random = new Random();
    private final Set<String> outcomes = new HashSet<>();

    @ParameterizedTest
    @ValueSource(ints = {1})
    void pages_and_emails_agree_with_the_register_in_short_runs(int seed) {
        run(seed, 160);
        assertThat(outcomes).contains("added", "cancelled afterwards", "late");
    }

    @Tag("full")
    @Tag("studio")
    @ParameterizedTest
    @ValueSource(ints = {2, 10, 11, 12, 13})
    void pages_and_emails_agree_with_the_register_in_long_runs(int seed) {
        run(seed, 240);
    }

    private void run(int seed, int steps) {
        random.setSeed(seed);
        edit(yoga, "'freeCancelHours': 12");
        for (int step = 1; step <= steps; step++) {
            step();
            if (step % 20 == 0) {
                members.forEach(this::check);
            }
        }
    }

    private void step() {
        switch (random.nextInt(20)) {
            case 0, 1, 2 -> passTo(CLOCK.now.plus(Duration.ofMinutes(30L + 30L * random.nextInt(16))));
            case 3, 4 -> withBooking(this::cancelOrMove);
            case 5, 6, 7 ->
                withBooking(id -> DESK.submit(
                        "/bookings/" + id, "mark=" + pick(List.of("PRESENT", "PRESENT", "NO_SHOW", "clear", "waive"))));
            case 8 -> closeOrReopen();
            case 9 -> changeLastDay();
            case 10, 11 -> addAfterwards();
            case 12 -> DESK.submit(classList(yoga, session(-3, 1)), "reason=The teacher was ill");
            default -> {
                int hour = session(0, 3);
                pick(members).book(yoga, hour, hour + 1);
            }
        }
    }

    private void addAfterwards() {
        int hour = session(-3, 0);
        List<String> before = STUDIO.column("select id from email_outbox");
        if (addToClass(yoga, hour, pick(members)).contains("Added and marked present")) {
            outcomes.add("added");
            assertThat(STUDIO.column("select id from email_outbox")).isSubsetOf(before);
        }
    }

    private void cancelOrMove(String id) {
        String path =
                random.nextBoolean() ? "/bookings/" + id + "/cancel" : choice(yoga, session(0, 3)) + "&move=" + id;
        String asked = pick(List.of("memberAsked=1", "memberAsked=1", "memberAsked=free", "note="));
        String memberId = read(id).text("memberId");
        Person member = members.stream()
                .filter(person -> person.member().id().toString().equals(memberId))
                .findFirst()
                .orElseThrow();
        pick(List.of(DESK, member)).submit(path, asked);
    }

    /** A class that has ended is extended again after a while, or nothing more would happen. */
    private void changeLastDay() {
        edit(yoga, "'lastDay': '" + dayOf(session(0, 2)) + "'");
        passTo(CLOCK.now.plus(Duration.ofHours(random.nextInt(24))));
        members.forEach(this::check);
        edit(yoga, "'lastDay': null");
    }

    /** A closure can cover sessions that are over, as when staff close the rest of the day. */
    private void closeOrReopen() {
        String closures = random.nextBoolean() ? "" : "{'from': '%1$s', 'to': '%1$s'}".formatted(dayOf(session(0, 3)));
        OWNER.send("PATCH", "/api/studio", "{'closures': [" + closures + "]}").expect(200);
    }

    private void check(Person member) {
        int used = 0;
        for (JsonNode booking :
                member.client().get("/api/bookings?limit=200").json().path("items")) {
            String page = member.page("/bookings/" + booking.path("id").asText());
            boolean isOff = DID_NOT_TAKE_PLACE.stream().anyMatch(page::contains);
            boolean isUsed = USED.stream().anyMatch(page::contains);
            boolean isExcused = booking.path("waived").asBoolean();
            assertThat(isOff && isUsed).as("off and used: %s", booking).isFalse();
            if (booking.path("attendance").asText().equals("PRESENT")) {
                assertThat(isOff || booking.has("calledOff"))
                        .as("present and off: %s", booking)
                        .isFalse();
                assertThat(isUsed)
                        .as("present and used: %s", booking)
                        .isEqualTo(booking.path("status").asText().equals("CONFIRMED") && !isExcused);
            }
            // A called-off booking keeps its visit until it starts, and its page says that cancelling is free.
            boolean isKept = booking.has("calledOff") && !isExcused;
            used += isUsed || isKept ? 1 : 0;
            if (booking.path("cancelledLate").asBoolean()
                    || booking.path("movedLate").asBoolean()) {
                outcomes.add("late");
            }
            checkEmails(booking, isUsed);
        }
        assertThat(visitsUsed(member))
                .as("visits of %s", member.member().name())
                .isEqualTo(used);
    }

    private void checkEmails(JsonNode booking, boolean isUsed) {
        List<String> emails = STUDIO.column(
                "select payload::text from email_outbox where reference = ?::uuid",
                booking.path("id").asText());
        if (emails.stream().anyMatch(email -> email.contains("didn’t take place"))) {
            outcomes.add("cancelled afterwards");
            assertThat(booking.path("status").asText()).isEqualTo("CANCELLED");
            assertThat(isUsed || booking.has("attendance"))
                    .as("emailed, but used or marked: %s", booking)
                    .isFalse();
        }
    }

    /** Acts on one of the bookings that are nearest to the present. */
    private void withBooking(Consumer<String> action) {
        List<String> near = STUDIO.column("""
                select id from booking where status = 'CONFIRMED' or cancelled_late
                order by abs(extract(epoch from starts_at) - ?), starts_at, created_at, unit, status,
                         (select name from member where id = member_id)
                limit 4""", CLOCK.now.getEpochSecond());
        if (!near.isEmpty()) {
            action.accept(pick(near));
        }
    }

    /** Returns the hour of a session. Number 0 is the next one to start, and the second number is not included. */
    private int session(int from, int to) {
        List<Integer> hours = IntStream.range(-2, 60)
                .flatMap(day -> IntStream.of(24 * day + 12, 24 * day + 15))
                .boxed()
                .toList();
        int next = (int) hours.stream()
                .filter(hour -> !TestStudio.at(hour).isAfter(CLOCK.now))
                .count();
        return hours.get(next + random.nextInt(from, to));
    }

    private static LocalDate dayOf(int hour) {
        return LocalDate.ofInstant(TestStudio.at(hour), ZoneOffset.UTC);
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
