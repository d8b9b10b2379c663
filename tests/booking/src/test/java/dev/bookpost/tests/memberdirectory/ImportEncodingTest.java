package dev.bookpost.tests.memberdirectory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the page and the API settle the encoding of a file. */
class ImportEncodingTest extends StudioFixture {
    private final String address = TestStudio.newEmail();

    private String csv(String name) {
        return "Name,Email\r\n" + name + "," + address + "\r\n";
    }

    private Client.Answer upload(String name, String savedAs, String contentType) {
        return Client.send(OWNER.request("/api/members/import")
                .header("Content-Type", contentType)
                .POST(BodyPublishers.ofString(csv(name), Charset.forName(savedAs))));
    }

    private List<String> stored() {
        return STUDIO.column("select name from member where email = ?", address);
    }

    @ParameterizedTest
    @CsvSource({"José Müller, UTF-8", "Ann, UTF-8", "김민수 이서연 박지훈 최수아, windows-949"})
    void the_api_names_the_encoding_that_it_detected(String name, String charset) {
        assertThat(upload(name, charset, "text/csv").expect(200).text("charset"))
                .isEqualTo(charset);
        assertThat(stored()).containsExactly(name);
    }

    @ParameterizedTest
    @CsvSource({
        "Ángel, windows-1252, windows-1252",
        "Åsa, x-MacRoman, '\"macintosh\"'",
        "박똠방, windows-949, EUC-KR",
        "Łukasz Wałęsa, windows-1250, windows-1250",
        "山田 太郎, windows-31j, Shift_JIS"
    })
    void the_api_refuses_an_unclear_file_until_its_charset_is_named(String name, String savedAs, String charset) {
        assertThat(upload(name, savedAs, "text/csv").expect(400).json().toString())
                .contains("charset=", savedAs);
        assertThat(stored()).isEmpty();

        upload(name, savedAs, "text/csv; charset=" + charset).expect(200);

        assertThat(stored()).containsExactly(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "nonsense", "a/b"})
    void a_charset_that_does_not_fit_is_refused(String charset) {
        upload("José", "windows-1252", "text/csv; charset=" + charset).expect(400);

        assertThat(stored()).isEmpty();
    }

    @Test
    void the_page_asks_about_an_unclear_file() {
        ImportBrowser page = new ImportBrowser(OWNER, csv("Ángel"), Charset.forName("windows-1252"));
        assertThat(page.text()).contains("Which of these is spelled correctly?", "Ángel", "¡ngel");

        page.choose("encoding=WESTERN").save();

        assertThat(stored()).containsExactly("Ángel");
    }

    @Test
    void another_encoding_is_previewed_before_it_is_saved() {
        ImportBrowser page = new ImportBrowser(OWNER, csv("José Müller"), Charset.forName("x-MacRoman"));
        assertThat(page.choose("encoding=MAC_ROMAN").fields()).containsEntry("encoding", "MAC_ROMAN");

        assertThat(page.save("encoding=WESTERN").text()).contains("Your choices changed");
        assertThat(stored()).isEmpty();
        page.save();

        assertThat(stored()).containsExactly("JosŽ MŸller");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, ISO-8859-1", "UTF-8, windows-1250", "UTF-8, us-ascii", "UTF-16, ISO-8859-1", "UTF-16, UTF-8"})
    void unicode_is_read_whatever_charset_the_client_always_sends(String savedAs, String declared) {
        Client.Answer answer = upload("김민수 Zoë", savedAs, "text/csv; charset=" + declared);

        assertThat(answer.expect(200).text("charset")).startsWith(savedAs);
        assertThat(stored()).containsExactly("김민수 Zoë");
    }

    @Test
    void a_korean_file_that_is_valid_utf_8_by_accident_is_not_misread() {
        Client.Answer answer = upload("황철호", "windows-949", "text/csv; charset=windows-949");

        assertThat(answer.expect(400).json().toString()).contains("Content-Type says windows-949");
        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Ann, UTF-8, ISO-8859-1",
        "김민수 Zoë, UTF-8, utf8mb4",
        "김민수 Zoë, UTF-8, utf-8",
        "김민수 Zoë, UTF-16, UTF-16",
        "김민수 Zoë, x-UTF-16LE-BOM, UTF-16",
        "김민수 이서연 박지훈 최수아, windows-949, EUC-KR"
    })
    void a_charset_that_reads_the_same_text_is_accepted(String name, String savedAs, String declared) {
        upload(name, savedAs, "text/csv; charset=" + declared).expect(200);

        assertThat(stored()).containsExactly(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/csv", "text/csv; charset=windows-1250", "text/csv; charset=UTF-8"})
    void a_line_that_was_pasted_into_utf_8_from_another_encoding_is_named(String contentType) {
        // Each character stands for one byte.
        String mixed = csv(new String("Zoë".getBytes(UTF_8), ISO_8859_1)) + "Ann,\r\nMüller,\r\n";

        Client.Answer answer = Client.send(OWNER.request("/api/members/import")
                .header("Content-Type", contentType)
                .POST(BodyPublishers.ofString(mixed, ISO_8859_1)));

        assertThat(answer.expect(400).json().toString()).contains("Line 4 ", "UTF-8");
        assertThat(new ImportBrowser(OWNER, mixed, ISO_8859_1).text()).contains("Line 4 ", "UTF-8");
        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, Müller, José, looks damaged", "windows-949, 이서연, 김민수, isn’t valid windows-949"})
    void a_line_of_utf_8_that_was_pasted_into_another_encoding_is_named(
            String charset, String name, String pasted, String error) {
        String mixed = new String((csv(name) + name + " A,\r\n").getBytes(Charset.forName(charset)), ISO_8859_1)
                + new String((pasted + ",\r\n").getBytes(UTF_8), ISO_8859_1);

        Client.Answer answer = Client.send(OWNER.request("/api/members/import")
                .header("Content-Type", "text/csv; charset=" + charset)
                .POST(BodyPublishers.ofString(mixed, ISO_8859_1)));

        assertThat(answer.expect(400).json().toString()).contains("Line 4", error);
        assertThat(stored()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"김민수 이서연, windows-949", "José Müller, windows-1252"})
    void the_question_preselects_nothing_and_is_asked_until_it_is_answered(String name, String charset) {
        ImportBrowser page = new ImportBrowser(OWNER, csv(name), Charset.forName(charset));

        assertThat(page.html()).containsPattern("type=\"radio\"[^>]* required").doesNotContain(" checked");
        assertThat(page.save().text()).contains("Which of these is spelled correctly?");
        assertThat(stored()).isEmpty();
    }
}
