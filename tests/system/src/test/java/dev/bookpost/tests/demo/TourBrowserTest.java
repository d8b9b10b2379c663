package dev.bookpost.tests.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.TestDemo;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes the demo's tour without typing or reloading. {@link Chromium} checks each page with axe-core. */
@Tag("full")
@Tag("studio")
class TourBrowserTest {
    @AutoClose
    private final TestDemo demo = new TestDemo();

    private Chromium browser;
    private Texts texts;
    private String suffix;

    @ParameterizedTest
    @CsvSource({"en, 1280", "ko, 390", "en, 390", "ko, 1280"})
    void the_tour_needs_only_its_buttons(String language, int width) throws IOException {
        texts = new Texts(Locale.of(language));
        suffix = "-" + language + "-" + width + ".png";
        browser = new Chromium(width, true).speaking(language).open(demo.client, TestDemo.LINK);
        see("01-start", texts.get("tour.title"));
        press("tour.start").see("02-book", texts.get("tour.ask.BOOK"));
        book().see("03-booked", texts.get("tour.booked"));
        press("tour.do.inbox").see("04-email", texts.get("tour.read"));
        press("tour.do.OUTAGE").see("05-off", texts.get("tour.ask.OUTAGE"));
        book().see("06-queued", texts.get("tour.queued"));
        press("tour.do.console").see("07-console", texts.get("flow.UNREACHABLE.do"));
        press("tour.do.RECOVERY");
        Eventually.until(() -> browser.text()
                        .lines()
                        .filter(line -> line.contains("@hangang.example"))
                        .count()
                == 2);
        see("08-arrived", texts.get("tour.arrived", 1));
        browser.expecting(409);
        press("tour.do.TAKEN").see("09-taken", texts.get("taken.text"));
        press("tour.do.inbox").see("10-nothing", texts.get("tour.nothing"));
        press("tour.do.end").see("11-finished", texts.get("tour.finished"));
        assertThat(demo.inbox.mails()).hasSize(2);

        browser.pressInRow(texts.get("failure.WRONG_PASSWORD"), texts.get("failure.try"));
        see("12-failure", "BOOKPOST_SMTP_PASSWORD");
        press("demo.inbox").see("13-failing-inbox", texts.get("failure.how"));
        press("failure.end").press("demo.member");
        browser.expecting(403).open(demo.client, "/console");
        see("14-forbidden", texts.get("forbidden.other"));
        press("demo.continue").see("15-owner", texts.get("console.flows"));
    }

    private TourBrowserTest press(String key) {
        browser.press(texts.get(key));
        return this;
    }

    /** The button names the time, and classes start on the hour. */
    private TourBrowserTest book() {
        browser.press(":00");
        return this;
    }

    private void see(String name, String text) throws IOException {
        Eventually.until(() -> browser.text().contains(text));
        String folder = System.getProperty("pictures");
        if (folder != null) {
            Files.write(Path.of(folder, "tour-" + name + suffix), browser.picture());
        }
    }
}
