package dev.bookpost.tests.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Inbox.CaughtMail;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.booking.Daytime;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The first hour of an owner and of her newcomers, on a phone, from an empty database. Nobody types a URL or uses the
 * sign-in page: every address comes from the startup output, a page or an email. With {@code -Dpictures=FOLDER} the pages
 * and emails are saved.
 */
@Tag("full")
@Tag("studio")
class FirstHourTest {
    private static final int PHONE = 390;
    private static final String PASSWORD = "long enough";

    /** The real time, plus what the test has skipped. */
    private static final class SkippingClock extends Clock {
        volatile Duration skipped = Duration.ZERO;

        @Override
        public Instant instant() {
            return Instant.now().plus(skipped);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return Clock.offset(Clock.system(zone), skipped);
        }
    }

    @TempDir
    Path directory;

    private final SkippingClock clock = new SkippingClock();
    private final ZonedDateTime now = Daytime.now();
    private final LocalTime start = LocalTime.of(now.getHour() + 3, 0);
    private EmptyInstallation studio;
    private Texts texts;
    private Chromium page;

    @AfterEach
    void stop() {
        studio.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void an_owner_sets_up_a_class_imports_passes_checks_people_in_and_seats_a_walk_in(String language)
            throws IOException {
        String link = setUp(language, true);
        importMembers();
        Object owner = page.cookies();

        openEmail("hana@mail.example", text("member-invitation.button"), "invitation");
        page.type("password", PASSWORD).press(text("confirm.button"));
        shows("invited", text("done.confirmed"), text("pass.balance", 7, 7));
        page.openUrl(link).press(start.toString()).press(text("book.AUTOMATIC", text("at.today", start)));
        shows("booked-with-pass", text("look.CONFIRMED"));

        page = phone().withCookies(owner).openUrl(link).pressInNavigation(text("nav.studio"));
        page.press(start.toString()).type("who", "Bia Paz").press(text("group.add"));
        clock.skipped = Duration.between(now, now.with(start).plusMinutes(5));
        page.pressInNavigation(text("nav.day")).press(start.toString());
        page.press(text("attendance.PRESENT") + ": Kim Hana");
        shows("full-class", text("waitlist.closed"), text("pass.balance", 6, 7));
        page.press(text("attendance.NO_SHOW") + ": Bia Paz").type("who", "Visitor");
        Eventually.until(() -> page.text().contains(text("group.matches.none")));
        page.press(text("schedule.walkIn"));

        shows(
                "walk-in",
                "Visitor",
                text("timetable.booked", 2, 2),
                text("group.noShows", 1),
                text("pass.balance", 4, 5));
        page.pressInNavigation(text("nav.day"));
        shows("day", text("schedule.places", 2, 2), text("group.noShows", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void newcomers_book_and_join_the_waitlist_with_each_email_in_another_browser(String language) throws IOException {
        String link = setUp(language, false);
        Object zoe = book(link, "Zoe", "zoe@mail.example");
        book(link, "Mia", "mia@mail.example");

        page = phone().openUrl(link).press("Reformer").press(start.toString());
        signUp("Noa", "noa@mail.example").press(text("waitlist.join"));
        shows("waitlist-asked", "noa@mail.example", text("unconfirmed.waitlist"));
        openEmail("noa@mail.example", text("member-welcome.button"), "welcome");
        shows("waitlist-question", text("confirm.waitlist"), text("confirm.again"));
        page.type("password", PASSWORD).press(text("confirm.button"));
        shows("waitlist-joined", text("waitlist.position", 1));
        Object noa = page.cookies();

        String booking = linkInEmail("zoe@mail.example", text("booking-confirmed.button"), "confirmed");
        page = phone().withCookies(zoe).openUrl(booking);
        page.press(text("booking.cancel.CONFIRMED")).press(text("cancel.button.CONFIRMED"));

        String offer = linkInEmail("noa@mail.example", text("waitlist-offer.button"), "offer");
        page = phone().withCookies(noa).openUrl(offer).press(text("waitlist.accept"));
        shows("waitlist-accepted", text("look.CONFIRMED"));
    }

    /** Returns the link for members, and stays on the last page. */
    private String setUp(String language, boolean passes) throws IOException {
        texts = new Texts(Locale.of(language));
        studio = new EmptyInstallation("first_hour_" + language + "_" + passes, clock, settings -> {
            settings.httpPort = Ports.next();
            settings.publicUrl = "http://127.0.0.1:" + settings.httpPort;
        });
        page = phone().open(studio.visitor, studio.setupLink);
        page.type("name", "Owner").type("email", "owner@mail.example").type("password", PASSWORD);
        page.press(text("setup.next")).press(now.getZone().getId());
        page.type("name", "River Pilates").type("address", "1 River Road").type("phone", "02-000-1170");
        shows("setup-studio", text("setup.STUDIO"));
        page.press(text("setup.next"))
                .type("name", "Reformer")
                .type("capacity", "2")
                .type("lengths", "50");
        OpeningHours.DAYS.forEach(day -> page.type("hours." + day, start + "-" + start.plusMinutes(50)));
        if (passes) {
            page.press(text("setting.requiresPass"));
        }
        shows("setup-class", text("setup.RESOURCE"));
        page.press(text("setup.next")).press(text("setup.finish"));
        shows("setup-done", text("setup.done"), "1 River Road");
        return page.value("link");
    }

    private void importMembers() throws IOException {
        Path file = Files.writeString(directory.resolve("members.csv"), """
                Name,Email,Billing City,Billing State,Billing Zip,Remaining visits
                Kim Hana,hana@mail.example,Fresno,CA,93650,7
                Bia Paz,bia@mail.example,Reno,NV,89501,5
                """);
        page.press(text("import")).type("file", file.toString()).press(text("texts.preview"));
        assertThat(page.text()).contains(text("passes") + "\n2").doesNotContain(text("import.idle", 2));
        page.press(text("import.invite", 2));
        shows("imported", text("done.imported"));
    }

    /** Signs up while booking, confirms in another browser, and returns that browser's cookies. */
    private Object book(String link, String name, String email) throws IOException {
        page = phone().openUrl(link).press(start.toString());
        signUp(name, email).press(text("book.AUTOMATIC", text("at.today", start)));
        shows("held", text("look.UNPROVED"), email, text("unconfirmed.correct"));
        openEmail(email, text("booking-to-confirm.button"), "to-confirm");
        assertThat(emailsTo(email)).hasSize(1);
        shows("question", text("confirm.again"));
        page.type("password", PASSWORD).press(text("confirm.button"));
        shows("confirmed", text("done.confirmed"), text("look.CONFIRMED"), text("booking.calendar"));
        return page.cookies();
    }

    private Chromium signUp(String name, String email) {
        return page.type("name", name).type("email", email).type("newPassword", PASSWORD);
    }

    private void openEmail(String address, String button, String name) throws IOException {
        String link = linkInEmail(address, button, name);
        page = phone().openUrl(link);
    }

    /** Waits for the email with this button, and returns where the button leads. */
    private String linkInEmail(String address, String button, String name) throws IOException {
        Pattern link = Pattern.compile(Pattern.quote(button) + ":\\s+(http\\S+)");
        Eventually.until(() -> emailsTo(address).stream()
                .anyMatch(email -> link.matcher(email.mail().getPlainText()).find()));
        CaughtMail email = emailsTo(address).getLast();
        page = phone().open(studio.visitor, "/inbox?secret=" + Program.INBOX_SECRET)
                .open(studio.visitor, "/inbox/" + email.number());
        shows("email-" + name, button);
        return link.matcher(email.mail().getPlainText())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private List<CaughtMail> emailsTo(String address) {
        return studio.inbox.mails().stream()
                .filter(email -> email.recipient().equals(address))
                .toList();
    }

    private Chromium phone() {
        return new Chromium(PHONE, true).speaking(texts.locale().getLanguage());
    }

    private void shows(String name, String... expected) throws IOException {
        assertThat(page.text()).as(name).contains(expected);
        page.save("first-hour-" + name + "-" + texts.locale());
    }

    private String text(String key, Object... arguments) {
        return texts.get(key, arguments);
    }
}
