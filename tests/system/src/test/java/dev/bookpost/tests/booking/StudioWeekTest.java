package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.member.EmptyInstallation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An owner's week in a real browser, from an empty installation. Every page on the way is checked with axe. */
@Tag("full")
@Tag("studio")
class StudioWeekTest {
    @TempDir
    Path directory;

    private final ZonedDateTime now = Daytime.now();
    private final String soon = hour(1);
    private final String later = hour(4);
    private final Chromium page = new Chromium(1280, true);
    private Client service;
    private int clicks;

    @Test
    void an_owner_runs_the_week_by_pages_alone() throws IOException {
        try (EmptyInstallation empty = new EmptyInstallation("studio_week")) {
            service = empty.visitor;
            page.open(service, empty.setupLink);
            setUp();
            takeBookings();
            movePrivateBooking();
            handleChanges();
            manage();
        }
    }

    private void setUp() throws IOException {
        page.type("name", "Owner").type("email", "owner@mail.example").type("password", "long enough");
        click("Continue").type("name", "River Pilates");
        click(now.getZone().getId(), "Continue").type("name", "Practice room");
        page.type("capacity", "1").type("hours.mon", "09:00-18:00").type("hours.wed", "09:00-18:00");
        click("Continue");
        finished("set up", 4, "Send me a test");

        click("Classes", "Add a class or room")
                .type("name", "Reformer")
                .type("capacity", "3")
                .type("teacher", "Yu-na");
        OpeningHours.DAYS.forEach(
                day -> page.type("hours." + day, "%s-%s, %s-%s".formatted(soon, hour(2), later, hour(5))));
        click("Save changes");
        finished("enter a timetable", 3, "Saved");

        String csv = IntStream.range(100, 400)
                .mapToObj(n -> "Guest %s;guest%s@mail.example".formatted(n, n))
                .collect(Collectors.joining("\n", "Name;Email\n", ""));
        Path file = Files.writeString(directory.resolve("members.csv"), csv);
        click("Members", "Import members").type("file", file.toString());
        assertThat(click("Preview").text()).contains("New\n300");
        click("Import without");
        finished("import 300 members", 4, "Import complete");
    }

    private void takeBookings() {
        click(lesson(soon, 0)).type("who", "Guest 100");
        click("Add to class");
        finished("book a caller", 2, "Confirmed");

        click(lesson(soon, 1)).type("who", "Visitor");
        Eventually.until(() -> page.text().contains("No members match"));
        click("new walk-in");
        finished("book a walk-in", 2, "Visitor\nNo email address\nConfirmed");

        click(lesson(later, 0)).type("who", "Guest 101");
        click("Repeat weekly").type("weeks", "12");
        assertThat(click("Book all dates").text().lines())
                .filteredOn("Reformer"::equals)
                .hasSize(12);
        finished("book 12 weeks", 3, "Dates booked");

        openMember("Guest 101");
        click("Issue pass");
        finished("issue a pass", 3, "10 of 10 visits left");

        click(lesson(soon, 2), "Reschedule: Guest 100", "The studio", later);
        finished("move a booking", 4, later + " – ");

        click(lesson(later, 2)).type("who", "Guest 102");
        click("Add to class").type("who", "Guest 103");
        click("Add to waitlist");
        finished("fill a class and start its waitlist", 3, "Number 1 in line");
    }

    private void movePrivateBooking() {
        String monday =
                now.toLocalDate().with(TemporalAdjusters.next(DayOfWeek.MONDAY)).toString();
        page.press("Book for a member")
                .type("who", "Guest 200")
                .set("start", monday + "T12:00")
                .enter();
        page.open(service, "/studio/day?day=" + monday);
        click("Guest 200", "Reschedule", "The member", "15:00");
        finished("move a private booking", 4, "15:00 – ");
    }

    private void handleChanges() {
        click(lesson(later, 3), "Cancel: Guest 102", "Record a late cancellation");
        finished("cancel late", 3, "Cancelled late");

        assertThat(page.text()).contains("Guest 103", "Spot offered");
        assertThat(click("Accept for the member").text()).doesNotContain("Spot offered");
        finished("accept an offer for a member", 1, "3 of 3");

        click(lesson(soon, 1), "No-show: Visitor");
        finished("mark a no-show", 2, "Excuse");

        click(lesson(later, 3)).type("teacher", "Ji-hoon");
        click("Change teacher");
        finished("substitute a teacher", 2, "Ji-hoon");

        click(lesson(later, 3)).type("reason", "Power cut");
        assertThat(click("Cancel 3 bookings").text()).doesNotContain("Confirmed");
        finished("cancel one class", 2, "Cancelled");
    }

    private void manage() {
        String holiday = now.toLocalDate().plusDays(8).toString(); // after the private booking, whatever today is
        click("Classes").set("from", holiday).type("reason", "Holiday");
        click("Save changes");
        finished("close for a holiday", 2, "Holiday");

        openMember("Guest 102");
        finished("read a member's history", 2, "Cancelled late");

        click("Members", "Staff").type("email", "desk@mail.example");
        click("Save");
        finished("add a receptionist", 3, "Front desk · desk@mail.example");

        click("Month");
        finished("read the month", 1, "No-shows\n1");

        String link = click("Week", "Calendar feeds", "Create link").value("link");
        assertThat(service.get(link.substring(link.indexOf("/calendar.ics")))
                        .response()
                        .body())
                .contains("Reformer · 1/3", "Guest 200");
        finished("subscribe to a feed", 3, "Open in calendar app");

        openMember("Guest 101");
        finished("check that an email was sent", 2, "Sent");
    }

    private void openMember(String name) {
        click("Members").type("query", name);
        click("Search");
    }

    private Chromium click(String... labels) {
        for (String label : labels) {
            page.press(label);
            clicks++;
        }
        return page;
    }
    /** Checks a job's result and cost, and returns to the day page, where every job starts. */
    private void finished(String job, int expectedClicks, String result) {
        assertThat(page.text()).as(job).contains(result);
        assertThat(clicks).as(job).isEqualTo(expectedClicks);
        clicks = 0;
        page.open(service, "/studio/day");
    }

    private static String lesson(String time, int booked) {
        return time + " " + booked + " of 3";
    }

    private String hour(int fromNow) {
        return LocalTime.of(now.getHour() + fromNow, 0).toString();
    }
}
