package dev.bookpost.tests.docs;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.member.EmptyInstallation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes pictures of the setup and front desk forms in both languages. {@code docs/pictures.sh} runs it. */
class FormPictures {
    @ParameterizedTest
    @CsvSource({"en, 1280", "ko, 390"})
    void setup(String language, int width) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        String next = texts.get("setup.next");
        try (EmptyInstallation empty = new EmptyInstallation("setup_pictures_" + language)) {
            Chromium page = new Chromium(width, true);
            save("setup-0", language, page.open(empty.visitor, "/?language=" + language));
            save("setup-1", language, page.open(empty.visitor, empty.setupLink));
            page.type("name", "Owner").type("email", "owner@mail.example").type("password", "long enough");
            save("setup-2", language, page.press(next));
            save(
                    "setup-3",
                    language,
                    page.type("name", "Hangang Studio").press("Asia/Seoul").press(next));
            save("setup-4", language, page.type("name", "Pilates").press(next).press(texts.get("relay.test")));
        }
    }

    @ParameterizedTest
    @CsvSource({"en, 1280", "ko, 390"})
    void frontDesk(String language, int width) throws IOException {
        Texts texts = new Texts(Locale.of(language));
        try (TestStudio studio = new TestStudio("desk_pictures_" + language)) {
            Member member = studio.member("Lee Min-ji").member();
            studio.useCases.accounts().changeEmail(member, "new@mail.example", TestStudio.PASSWORD);
            Chromium page = new Chromium(width, true);
            page.open(studio.visitor, "/confirm?language=" + language + "&token=" + studio.token("new@mail.example"));
            save("confirm-change", language, page);

            studio.db.execute("delete from resource");
            UUID room = studio.resource("'capacity': 2, 'hours': {'mon': '09-13'}");
            String desk = "/studio/day?start=2027-03-01T10:00";
            page.as(studio.operator.client()).open(studio.visitor, desk);
            save(
                    "desk-inexact",
                    language,
                    page.type("who", "minji").expecting(400).enter());
            save("end-time", language, page.press("Lee Min-ji").press(texts.get("booking.end")));
            save(
                    "desk-overlap",
                    language,
                    page.open(studio.visitor, desk)
                            .type("who", "Lee Min-ji")
                            .expecting(409)
                            .enter());
            String group =
                    "/studio/bookings?resource=%s&from=%s&to=%s".formatted(room, TestStudio.at(10), TestStudio.at(11));
            save("class", language, page.open(studio.visitor, group));
            UUID yoga = studio.resource(
                    "'capacity': 8, 'lengths': [60], 'everyMinutes': 60, 'hours': {'mon': '11-13'}, 'teacher': 'Yu-na'");
            studio.useCases
                    .bookings()
                    .cancelAll(studio.operator.member(), yoga, new Slot(TestStudio.at(12), TestStudio.at(13)), "Ill");
            UUID lesson = studio.resource("'approval': 'manual', 'hours': {'mon': '11-13'}");
            studio.member("Park Ji-woo")
                    .submit("/resources/%s/weekly?start=%s".formatted(lesson, TestStudio.at(11)), "weeks=12");
            save("day-cancelled", language, page.open(studio.visitor, "/studio/day"));
            save("closures", language, page.open(studio.visitor, "/studio/resources"));
        }
    }

    private static void save(String name, String language, Chromium page) throws IOException {
        Files.write(Path.of(System.getProperty("pictures"), name + "-" + language + ".png"), page.picture());
    }
}
