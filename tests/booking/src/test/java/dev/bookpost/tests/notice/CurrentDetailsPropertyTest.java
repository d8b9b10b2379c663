package dev.bookpost.tests.notice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.simplejavamail.api.email.Email;

/** Changes a member's bookings in every way that the studio can, and compares the button's email with each one's page and calendar entry. */
@Tag("slow")
class CurrentDetailsPropertyTest extends DeskFixture {

    /** Every place, teacher and name is a word with a number that no other has. */
    private static final Pattern DETAIL = Pattern.compile("(Class|Hall|Room|Street|Teacher)\\d+");

    private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d\\D{1,3}\\d\\d:\\d\\d");

    private static final Pattern CALENDAR_LINE =
            Pattern.compile("(?m)^(UID|SEQUENCE|DTSTART|DTEND|SUMMARY|LOCATION|STATUS):.*");

    private final Set<String> seen = new HashSet<>();
    private Random random;
    private UUID yoga;
    private int unique;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void the_email_matches_the_page_and_the_calendar_entry_after_every_change(int seed) throws IOException {
        random = new Random(seed);
        yoga = STUDIO.resource(
                "'name': 'Class0', 'capacity': 2, 'approval': 'manual', 'lengths': [60], 'everyMinutes': 60, 'teacher': 'Teacher0', 'freeCancelHours': 200, "
                        + hours(9));
        patch("studio", "'names': {'en': 'Studio'}, 'address': {'en': 'Street0'}");
        addOffer(yoga);
        OWNER.post("/api/series", request(yoga, member, 10, ", 'weeks': 2")).expect(201);
        OWNER.post(
                        "/api/bookings/"
                                + OWNER.post("/api/bookings", request(yoga, member, 11, ", 'memberAsked': true"))
                                        .text("id")
                                + "/reject",
                        "")
                .expect(200);
        OWNER.post("/api/bookings", request(yoga, member, 11, ", 'memberAsked': true"))
                .expect(201);
        for (String booking : bookings()) {
            check(booking, "at first");
        }

        for (int round = 0; round < 2; round++) {
            List<Change> changes = new ArrayList<>(List.of(Change.values()));
            Collections.shuffle(changes, random);
            for (Change change : changes) {
                List<String> bookings = bookings();
                String booking = bookings.get(random.nextInt(bookings.size()));
                apply(change, booking);
                check(booking, "after " + change);
            }
        }

        assertThat(seen)
                .containsExactlyInAnyOrder("PENDING", "CONFIRMED", "FAILED", "CANCELLED", "offered", "called off");
        assertThat(STUDIO.column("select email_id from email_kept where payload is not null"))
                .isEmpty();
    }

    private enum Change {
        BOOK,
        MOVE,
        APPROVE,
        REJECT,
        CANCEL,
        CANCEL_LATE,
        CANCEL_FOLLOWING,
        EXCUSE,
        SUBSTITUTE,
        CANCEL_CLASS,
        MOVE_CLASS,
        LOCATION,
        ROOM,
        TEACHER,
        NAME,
        LENGTH,
        ZONE,
        TIMETABLE,
        CLOSE,
        ARCHIVE,
        RESTORE,
        STUDIO_ADDRESS,
        MEMBERS_ADDRESS,
        LANGUAGE
    }

    private List<String> bookings() {
        return STUDIO.column(
                "select id from booking where member_id = ?::uuid order by starts_at, status, revision", member);
    }

    /** A change to a booking may be refused in its present state, and the email must then be right too. */
    private void apply(Change change, String booking) {
        String path = "/api/bookings/" + booking;
        JsonNode before = OWNER.get(path).json();
        String slot = "'start': '%s', 'end': '%s'"
                .formatted(before.path("start").asText(), before.path("end").asText());
        int hour = 9 + random.nextInt(4) + 24 * random.nextInt(2);
        unique++;
        Client.Answer answer = switch (change) {
            case BOOK ->
                OWNER.post("/api/bookings", request(yoga, member, hour, ", 'memberAsked': " + random.nextBoolean()));
            case MOVE -> OWNER.post(path + "/reschedule", "{" + times(hour) + "}");
            case APPROVE, REJECT, CANCEL ->
                OWNER.post(path + "/" + change.name().toLowerCase(Locale.ROOT), "");
            case CANCEL_LATE -> OWNER.post(path + "/cancel", "{'memberAsked': true}");
            case CANCEL_FOLLOWING -> OWNER.post(path + "/cancel-following", "");
            case EXCUSE -> OWNER.post(path + "/waive", "");
            case SUBSTITUTE ->
                OWNER.send(
                        "PUT",
                        "/api/resources/" + yoga + "/substitute",
                        "{" + slot + ", 'teacher': 'Teacher" + unique + "'}");
            case CANCEL_CLASS -> OWNER.post("/api/resources/" + yoga + "/cancel", "{" + slot + ", 'reason': 'Ill'}");
            case MOVE_CLASS -> moveClass();
            case STUDIO_ADDRESS -> OWNER.send("PATCH", "/api/studio", "{'address': {'en': 'Street" + unique + "'}}");
            case MEMBERS_ADDRESS ->
                OWNER.send("PATCH", "/api/members/" + member, "{'email': '" + TestStudio.newEmail() + "'}");
            case LANGUAGE ->
                OWNER.send("PATCH", "/api/members/" + member, "{'locale': '" + (unique % 2 == 0 ? "ko" : "en") + "'}");
            default -> edit(fieldsOf(change));
        };
        assertThat(answer.status()).as("%s: %s", change, answer.json()).isIn(200, 201, 204, 404, 409);
    }

    private String fieldsOf(Change change) {
        return switch (change) {
            case LOCATION -> "'locations': {'en': 'Hall" + unique + "'}";
            case ROOM -> "'room': 'Room" + unique + "'";
            case TEACHER -> "'teacher': 'Teacher" + unique + "'";
            case NAME -> "'name': 'Class" + unique + "'";
            case LENGTH -> "'lengths': [50]";
            case ZONE -> "'timeZone': 'Africa/Lagos'";
            case TIMETABLE -> hours(11);
            case CLOSE -> closedAllDay();
            case ARCHIVE -> "'archived': true";
            default -> "'archived': false, 'closures': [], 'lengths': [60], 'timeZone': 'UTC', " + hours(9);
        };
    }

    private Client.Answer edit(String fields) {
        return OWNER.send("PATCH", "/api/resources/" + yoga, "{" + fields + "}");
    }

    private Client.Answer moveClass() {
        Client.Answer answer = edit("'archived': false, " + hours(10));
        ClassMoves moves = STUDIO.useCases.classMoves();
        Map<WeeklyTime, WeeklyTime> chosen = moves.list(DESK.member(), yoga).stream()
                .limit(1)
                .collect(Collectors.toMap(
                        ClassMoves.OldTime::from, old -> old.choices().getLast()));
        if (!chosen.isEmpty()) {
            moves.move(DESK.member(), yoga, chosen);
        }
        return answer;
    }

    private void check(String booking, String when) throws IOException {
        Email email = press(booking);
        JsonNode json = OWNER.get("/api/bookings/" + booking).json();
        String state = stateOf(json);
        seen.add(state);
        String as = state + " " + when;

        assertThat(List.of(recipientOf(email)))
                .as(as)
                .isEqualTo(STUDIO.column("select email from member where id = ?::uuid", member));
        assertThat(
                        STUDIO.column(
                                "select concat_ws(' ', kind, payload->'topics'->>0) from email_outbox where kind <> 'booking-reminder'"))
                .as(as)
                .containsExactly(
                        switch (state) {
                            case "called off" -> "details-changed CALLED_OFF";
                            case "offered" -> "waitlist-offer";
                            case "PENDING" -> "booking-received";
                            default -> "booking-" + state.toLowerCase(Locale.ROOT);
                        });
        comparePage(booking, state, email.getPlainText(), as);
        if (state.equals("CONFIRMED") || state.equals("CANCELLED")) {
            assertThat(found(CALENDAR_LINE, email.getAttachments().getFirst().readAllData()))
                    .as(as)
                    .isEqualTo(found(CALENDAR_LINE, DESK.page("/bookings/" + booking + "/calendar.ics")));
        } else {
            assertThat(email.getAttachments()).as(as).isEmpty();
        }
    }

    /** An offer of a dropped session is still shown, so that it can be declined, but is not made again. */
    private String stateOf(JsonNode booking) {
        if (booking.has("calledOff")) {
            return "called off";
        }
        if (!booking.path("offered").asBoolean() || !booking.has("holdUntil")) {
            return booking.path("status").asText();
        }
        Slot slot = new Slot(
                Instant.parse(booking.path("start").asText()),
                Instant.parse(booking.path("end").asText()));
        return STUDIO.transactions.call(tx -> tx.resources().get(yoga)).isCalledOff(slot) ? "called off" : "offered";
    }

    private static void comparePage(String booking, String state, String email, String as) {
        String page = DESK.page("/bookings/" + booking);
        String panel = page.substring(page.indexOf("panel pair"), page.indexOf("</dl>"));
        Set<String> onPage = found(DETAIL, panel);
        Set<String> inEmail = found(DETAIL, email);

        assertThat(found(TIME, panel.substring(0, panel.indexOf("</h1>"))))
                .as(as)
                .isNotEmpty()
                .isSubsetOf(found(TIME, email.replace("~", " – ")));
        switch (state) {
            case "CONFIRMED", "PENDING" -> assertThat(inEmail).as(as).isEqualTo(onPage);
            case "offered", "called off" ->
                assertThat(inEmail).as(as).isNotEmpty().isSubsetOf(onPage);
            default -> assertThat(inEmail).as(as).containsAll(onPage);
        }
    }

    private static Set<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}
