package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.bookpost.application.studio.importing.ImportLine;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.http.studio.csv.CsvTable;
import dev.bookpost.http.studio.csv.EncodedFile;
import dev.bookpost.http.studio.csv.Encoding;
import dev.bookpost.http.studio.csv.MemberReader;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvTest extends StudioFixture {
    private static Client.Answer upload(String query, String csv) {
        return Client.send(OWNER.request("/api/members/import" + query)
                .header("Content-Type", "text/csv")
                .POST(BodyPublishers.ofString(csv)));
    }

    private static List<ImportLine> people(String csv, Charset savedAs) {
        EncodedFile upload = new EncodedFile(csv.getBytes(savedAs));
        Charset charset = upload.detect().map(Encoding::charset).orElse(savedAs); // The user is asked.
        return new MemberReader(new CsvTable(upload.text(charset)).withoutInferredColumns())
                .read(null).lines().stream()
                        .filter(line -> line.kind() != ImportLine.LineType.HEADING)
                        .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, 이름, 김똠방",
        "UTF-16, NAME, 김민수",
        "x-UTF-16LE-BOM, 성명, 김민수",
        "UTF-16LE, name, Zoë",
        "x-windows-949, 회원명, 김똠방",
        "x-windows-949, Name, 김민수",
        "windows-1252, Full Name, Ángel",
        "windows-1252, Name, Müller"
    })
    void files_are_read_as_spreadsheets_save_them(String charset, String heading, String name) {
        for (String delimiter : List.of(",", ";", "\t")) {
            String csv = "Members, March||\r\n\r\n%s|E-Mail|Mobile\r\n||\r\n\"%s\"| A@Mail.Example |010-1\r\n"
                    .formatted(heading, name)
                    .replace("|", delimiter);
            assertThat(people(csv, Charset.forName(charset)))
                    .extracting(
                            ImportLine::number,
                            ImportLine::name,
                            ImportLine::email,
                            ImportLine::phone,
                            ImportLine::locale)
                    .containsExactly(tuple(5L, name, new EmailAddress("a@mail.example"), "010-1", null));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name,email,phone/Refused,a@x.example,1/Refused,A@x.example,2 | line 3, column 2
            name,email/Refused,a@x.example//B,nonsense   | line 4, column 2
            name,email,이메일/Refused,,                  | line 1, column 3
            name,phone/Refused,1.01E+09                  | line 2, column 2
            name,phone/Refused,Kim,010                   | line 2, column 3
            name,contact/Refused,a@x.example             | line 1, column 2
            name/Refused/Total                           | line 3, column 1
            name/Refused/---                             | line 3, column 1
            name/Refused/Refused                         | line 3, column 1
            name/Refused/"Open/Next                      | line 3, column 1
            Refused,a@x.example                          | line 1, column 1
            """)
    void an_error_names_its_place_and_nothing_is_saved(String csv, String place) {
        assertThat(upload("", csv.replace('/', '\n')).expect(400).json().findValuesAsText("field"))
                .containsExactly(place);
        assertThat(STUDIO.column("select name from member")).doesNotContain("Refused");
    }

    @Test
    void an_import_previews_repeats_and_emails_only_when_asked() {
        String csv = "성,이름,이메일,연락처,role\n김,하나,one@import.example,,operator\nLee,Child,,010-7,\n";
        String recipients = "select recipient from email where recipient like '%@import.example'";
        assertThat(upload("?dryRun", csv).text("created")).isEqualTo("2");
        assertThat(upload("", csv).text("created")).isEqualTo("2");
        assertThat(upload("?invite", csv).text("unchanged")).isEqualTo("2");
        assertThat(STUDIO.column("select role from member where name = '김하나'")).containsExactly("MEMBER");
        assertThat(upload(
                                "?invite=true",
                                "name,email,phone\nChild Lee,child@import.example,0107\nTwo,two@import.example,")
                        .text("updated"))
                .isEqualTo("1");
        assertThat(STUDIO.column(recipients)).containsExactly("two@import.example");
        assertThat(STUDIO.column("select email from member where name = 'Child Lee'"))
                .containsExactly("child@import.example");
    }

    @Test
    void an_import_never_replaces_an_address() {
        Person member = STUDIO.member("Keeps");
        upload("", "email,phone\n" + member.email() + ",555").expect(200);
        assertThat(upload("", "name,email,phone\nKeeps,elsewhere@mail.example,555")
                        .text("created"))
                .isEqualTo("1");
        assertThat(OWNER.get(path(member)).text("email")).isEqualTo(member.email());
    }

    @Test
    void exports_keep_formulas_as_text_and_import_back_unchanged() {
        Person member = STUDIO.member("=1+1");
        OWNER.send("PATCH", path(member), "{'phone': '01012345678'}").expect(200);
        book(member, STUDIO.resource("'capacity': 1"), 40);
        String export = STUDIO.operator.page("/api/members/export");
        assertThat(export).startsWith("\ufeffName,").contains("'=1+1", "'01012345678");
        assertThat(upload("", export).expect(200).json().toString()).contains("\"created\":0,\"updated\":0");
        assertThat(STUDIO.operator.page("/api/bookings/export")).contains("2027-03-02 16:00", "'=1+1");
    }

    @ParameterizedTest
    @CsvSource({
        "'Full name,Surname/Ann Lee,Lee', Ann Lee",
        "'Name,Surname/Ann Lee,Lee', Ann Lee",
        "'Name,Surname/Ann,Lee', Ann Lee",
        "'성명,성/김하나,김', 김하나",
        "'이름,성/정민,정', 정정민"
    })
    void a_surname_column_does_not_repeat_the_surname(String csv, String name) {
        assertThat(people(csv.replace('/', '\n'), StandardCharsets.UTF_8))
                .extracting(ImportLine::name)
                .containsExactly(name);
    }

    @Test
    void invalid_and_shared_addresses_are_reported_together() {
        assertThat(upload("", "name,email,phone\nA,a@x.example,1\nB,nonsense,\nA,a@x.example,2")
                        .json()
                        .findValuesAsText("field"))
                .containsExactly("line 3, column 2", "line 4, column 2");
    }
}
