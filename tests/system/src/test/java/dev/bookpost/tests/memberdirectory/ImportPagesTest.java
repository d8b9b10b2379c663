package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports a list in a browser, checking each page with axe. With {@code -Dpictures=FOLDER} it also saves them. */
@Tag("full")
@Tag("studio")
class ImportPagesTest {
    private static final String EXISTING = """
            Name,Email,Phone
            김하나,hana@mail.example,010-1111-2222
            Ann Lee,ann@mail.example,010-3333-4444
            박서준,seojun@mail.example,
            """;
    private static final String LIST = """
            Member #,Name,Email,Mobile,Phone (emergency contact),Balance,Valid until
            1001,김도윤,hana@mail.example,,010-1111-2222,10,03/04/2027
            ,월수금 오전반,,,,,
            1002,Ann Lee,ann@mail.example,010-3333-9999,,1,05/06/2027
            1003,???,seojun@mail.example,1055556666,,,
            1004,José Müller,jose@mail.example,010-7777-8888,,7,
            """;

    @TempDir
    Path directory;

    private Chromium page;
    private Texts texts;

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void staff_correct_the_reading_and_a_member_signs_up(String language) throws IOException {
        texts = new Texts(Locale.of(language));
        Sql database = Sql.sampleDatabase();
        try (TestService service = new TestService(database.url(), 4)) {
            page = new Chromium(language.equals("en") ? 1280 : 390, true).as(service.operator());
            upload(service, EXISTING).press(texts.get("import.save"));
            upload(service, LIST).set("column6", "VISITS").set("column7", "EXPIRY");
            page.expecting(400).press(texts.get("import.update"));
            save("question");
            page.set("dateOrder", "DAY_FIRST").press(texts.get("import.update"));
            save("preview");
            page.press(texts.get("import.replace")).press(texts.get("import.save"));
            assertThat(page.text()).contains(texts.get("import.unsaved"));
            page.press(texts.get("import.save"));
            assertThat(database.column("select visits || ' ' || coalesce(valid_until::text, '-') from member_pass"))
                    .containsExactlyInAnyOrder("10 2027-04-03", "1 2027-06-05", "7 -");
            assertThat(database.column("select name || ' ' || phone from member where role = 'MEMBER'"))
                    .contains("김하나 010-1111-2222", "김도윤 ", "Ann Lee 010-3333-9999", "박서준 01055556666");

            signUp(service);
        }
    }

    private void signUp(TestService service) throws IOException {
        new Browser(service.anonymous())
                .send(
                        "/sign-in?back=/bookings",
                        "who=new",
                        "name=J",
                        "email=jose@mail.example",
                        "newPassword=long enough");
        Eventually.until(() -> service.recipients().contains("jose@mail.example"));
        var email = service.emails().stream()
                .filter(mail -> mail.recipient().equals("jose@mail.example"))
                .findFirst()
                .orElseThrow();
        String link = Pattern.compile("/reset\\?token=[\\w-]+")
                .matcher(email.mail().getPlainText())
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        page.as(new Client(service.anonymous().url(), "signed-out"))
                .open(service.anonymous(), link + "&language=" + texts.locale());
        save("password");
        page.type("password", "long enough").enter();
        assertThat(page.text()).contains(texts.get("passes"));
    }

    private Chromium upload(TestService service, String csv) throws IOException {
        Path file = Files.writeString(directory.resolve("members.csv"), csv);
        return page.open(service.anonymous(), "/studio/members/import?language=" + texts.locale())
                .type("file", file.toString())
                .press(texts.get("texts.preview"));
    }

    private void save(String name) throws IOException {
        String folder = System.getProperty("pictures");
        if (folder != null) {
            for (int width : List.of(390, 1280)) {
                Files.write(
                        Path.of(folder, "import-%s-%s-%s.png".formatted(name, texts.locale(), width)),
                        page.picture(width));
            }
        }
    }
}
