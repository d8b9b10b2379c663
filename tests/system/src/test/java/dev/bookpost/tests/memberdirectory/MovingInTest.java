package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.Daytime;
import dev.bookpost.tests.member.EmptyInstallation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A studio that requires passes moves in, in a real browser, from an empty installation. Every page is checked with
 * axe and for overflow. With {@code -Dpictures=FOLDER} the pages are also saved at both widths.
 */
@Tag("full")
@Tag("studio")
class MovingInTest {
    private static final int CAPACITY = 3;

    @TempDir
    Path directory;

    private final ZonedDateTime now = Daytime.now();
    private final LocalTime oldStart = LocalTime.of(now.getHour() + 3, 0);
    private final LocalTime newStart = oldStart.plusMinutes(30);
    private Texts texts;
    private Chromium page;
    private Client service;
    private int clicks;

    @ParameterizedTest
    @CsvSource({"en, 1280", "ko, 390"})
    void an_owner_moves_in_and_runs_the_desk(String language, int width) throws IOException {
        texts = new Texts(Locale.of(language));
        page = new Chromium(width, true);
        try (EmptyInstallation empty = new EmptyInstallation("moving_in_" + language)) {
            service = empty.visitor;
            page.open(service, empty.setupLink + "&language=" + language);
            setUp();
            enterTimetable();
            importMembers();
            bookByPartOfName();
            shiftClass();
            bookWalkIn();
            extendPass();
            subscribeToTeachersFeed();
            closeBookedDay();
        }
    }

    private void setUp() throws IOException {
        page.type("name", "Owner").type("email", "owner@mail.example").type("password", "long enough");
        click(text("setup.next")).type("name", "River Pilates");
        click(now.getZone().getId(), text("setup.next")).type("name", "Practice room");
        click(text("setup.next"));
        finished("setup", 4, text("relay.test"));
    }

    private void enterTimetable() throws IOException {
        click(text("nav.resources"), text("settings.add"))
                .type("name", "Reformer")
                .type("teacher", "Yu-na")
                .type("capacity", String.valueOf(CAPACITY))
                .type("lengths", "50");
        enterSessions(oldStart);
        click(text("setting.requiresPass"), text("settings.save"));
        finished("timetable", 4, text("settings.saved"));
    }

    private void enterSessions(LocalTime start) {
        OpeningHours.DAYS.forEach(day -> page.type("hours." + day, start + "-" + start.plusMinutes(50)));
    }

    private void importMembers() throws IOException {
        String csv = IntStream.range(100, 400)
                .mapToObj(n -> "Guest %s,guest%s@mail.example,010-0000-1%s,8,%s"
                        .formatted(n, n, n, now.toLocalDate().plusDays(n == 123 ? 5 : 90)))
                .collect(Collectors.joining("\n", "Name,Email,Phone,Remaining visits,Expiry date\n", ""));
        Path file = Files.writeString(directory.resolve("members.csv"), csv);
        click(text("members"), text("import")).type("file", file.toString());
        assertThat(click(text("texts.preview")).text()).contains(text("passes") + "\n300");
        save("import-preview");
        click(text("import.save"));
        finished("import", 4, text("done.imported"));
    }

    private void bookByPartOfName() throws IOException {
        click(lesson(oldStart, 0)).type("who", "est 12");
        Eventually.until(() -> page.text().contains("Guest 123"));
        save("matches");
        click("Guest 123");
        finished("partial-name", 2, text("pass.balance", 7, 8));
    }

    private void shiftClass() throws IOException {
        click(text("nav.resources"), "Reformer");
        enterSessions(newStart);
        click(text("settings.save"));
        save("shift-offer");
        click(text("moves.button"));
        finished("shift", 4, text("moves.done", 1));
    }

    private void bookWalkIn() throws IOException {
        click(lesson(newStart, 1)).type("who", "Visitor");
        Eventually.until(() -> page.text().contains(text("group.matches.none")));
        click(text("schedule.walkIn"));
        assertThat(page.text()).contains(text("timetable.booked", 2, CAPACITY));
        finished("walk-in", 2, text("pass.balance", 0, 1));

        click(lesson(newStart, 2)).type("who", "Owner").expecting(409);
        click(text("group.add"));
        save("no-pass");
        click(text("pass.single"));
        finished("single-visit", 3, text("timetable.booked", 3, CAPACITY));
    }

    private void extendPass() throws IOException {
        click(text("nav.more"));
        save("menu");
        click(text("pass.list"));
        save("running-out");
        LocalDate until = now.toLocalDate().plusDays(60);
        click("Guest 123").set(page.idOf("validUntil"), until.toString());
        save("pass-form");
        click(text("pass.save"));
        finished("extend", 4, new Times(texts, now.getZone()).format("day.year", until));
        assertThat(page.open(service, "/studio/passes").text()).contains(text("pass.list.none"));
        page.open(service, "/studio/day");
    }

    private void subscribeToTeachersFeed() throws IOException {
        click(text("nav.week"));
        save("week");
        click(text("feeds"));
        String link = page.pressInRow("Yu-na", text("feeds.create")).value("link");
        clicks++;
        assertThat(service.get(link.substring(link.indexOf("/calendar.ics")))
                        .response()
                        .body())
                .contains("BEGIN:VEVENT", "Reformer");
        finished("feed", 3, text("feeds.open"));
    }

    private void closeBookedDay() throws IOException {
        save("day");
        click(text("nav.resources")).set("from", now.toLocalDate().toString()).type("reason", "Flood");
        click(text("settings.closures.add"));
        save("closure-offer");
        click(text("group.cancel.button", 3));
        assertThat(page.text()).contains(text("pass.balance", 8, 8), text("pass.balance", 1, 1));
        finished("close", 3, text("group.cancelled", 3));
    }

    private Chromium click(String... labels) {
        for (String label : labels) {
            page.press(label);
            clicks++;
        }
        return page;
    }

    /** Checks a job's result and cost, and returns to the Day page, where every job starts. */
    private void finished(String job, int expectedClicks, String result) throws IOException {
        assertThat(page.text()).as(job).contains(result);
        assertThat(clicks).as(job).isEqualTo(expectedClicks);
        save(job);
        clicks = 0;
        page.open(service, "/studio/day");
    }

    private String lesson(LocalTime start, int booked) {
        return start + " " + text("schedule.places", booked, CAPACITY);
    }

    private String text(String key, Object... arguments) {
        return texts.get(key, arguments);
    }

    private void save(String name) throws IOException {
        page.save("moving-in-" + name + "-" + texts.locale());
    }
}
