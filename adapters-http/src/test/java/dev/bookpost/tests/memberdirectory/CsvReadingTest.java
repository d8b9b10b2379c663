package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.studio.importing.ImportLine;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.http.studio.csv.ColumnMeaning;
import dev.bookpost.http.studio.csv.CsvTable;
import dev.bookpost.http.studio.csv.MemberReader;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How headings and cells are read, without a database. */
class CsvReadingTest {
    private static List<String> read(String file) {
        return new MemberReader(new CsvTable(file).withoutInferredColumns())
                .read(null).lines().stream()
                        .filter(row -> row.kind() != ImportLine.LineType.HEADING)
                        .map(row -> Stream.of(
                                        row.name(),
                                        row.email() == null ? "" : row.email().value(),
                                        row.phone())
                                .filter(part -> !part.isEmpty())
                                .collect(Collectors.joining(" + ")))
                        .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Member #,Name/1001,Ann                                            | Ann
            Member #,First name,Last name,Email/1001,Ann,Lee,a@x.example      | Ann Lee + a@x.example
            Member?,First name,Last name/Yes,Ann,Lee                          | Ann Lee
            Member,First name/Yes,Ann                                         | Ann
            Member,Phone #/Ann,010-1                                          | Ann + 010-1
            Name,Phone (emergency contact)/Ann,010-9                          | Ann
            Name,Phone (emergency contact),Phone (mobile)/Ann,010-9,010-1     | Ann + 010-1
            이름,연락처(보호자),연락처/김하나,010-9,010-1                     | 김하나 + 010-1
            Name (as on ID),Email?,Email/Ann,Yes,a@x.example                  | Ann + a@x.example
            성,이름/박,박서준                                                 | 박서준
            성,이름/박,박서준/김,김구                                         | 박서준/김구
            이름,성/김하나,여/이도윤,남                                       | 김하나/이도윤
            Name,Phone,Mobile/Ann,02-1,010-1/Bo,02-2,                         | Ann + 010-1/Bo + 02-2
            Name,Email,Phone,Language/-,-,-,-/Ann,-,-,ｅｎ                    | Ann
            Name,Home Phone/Ann,02-1                                          | Ann + 02-1
            Name,Phone/Ann,1012345678/Bo,1012345679.0                         | Ann + 01012345678/Bo + 01012345679
            Name,E-mail 1 - Label,E-mail 1 - Value,E-mail 2 - Value,Phone 1 - Value/Ann,Home,a@x.example ::: b@x.example,c@x.example,010-1 ::: 010-2 | Ann + a@x.example + 010-1
            """)
    void columns_are_read_as_meant(String csv, String members) {
        assertThat(read(csv.replace('/', '\n'))).containsExactly(members.split("/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"\n\",,,,,,,,,", "\"\"\n"})
    void an_oversized_record_is_refused_even_if_its_lines_are_short(String part) {
        String record = part.contains(",") ? part.repeat(20_000) : "\"" + part.repeat(100_000) + "\"";
        assertThatThrownBy(() -> read("Name,Note\nAnn," + record))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.faults().values()).containsExactly("fault.csv.record|2|1|"));
    }

    private static Stream<ImportLine.Balance> balances(String rows) {
        String file = "Name;Phone;Visits left;Expires\n" + rows;
        return new MemberReader(new CsvTable(file))
                .read(null).lines().stream().flatMap(line -> line.balances().stream());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-03-14", "2027/3/14", "2027. 3. 14.", "2027년 3월 14일 일요일", "27년 3월 14일", "2027-03-14 (일)",
                        "20270314",
                "14/03/2027", "3/14/27", "14.03.2027", "14-Mar-27", "14th March 2027", "Sunday, March 14, 2027",
                        "46460",
                "46460.99", "2027-03-14T00:00:00Z", "3/14/2027 12:00:00 AM", "2027-03-14 오후 11:59", "２０２７-０３-１４"
            })
    void dates_are_read_as_spreadsheets_write_them(String date) {
        assertThat(balances("Ann;1;5;" + date))
                .containsExactly(new ImportLine.Balance(5, null, LocalDate.of(2027, 3, 14), List.of(), ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7.0    | 7
            7,00   | 7
            1.2E+01 | 12
            7회    | 7
            ７     | 7
            1,000  | 1000
            ="007" | 7
            """)
    void visits_are_read_as_spreadsheets_write_them(String cell, int visits) {
        assertThat(balances("Ann;1;" + cell + ";"))
                .containsExactly(new ImportLine.Balance(visits, null, null, List.of(), ""));
    }

    @Test
    void one_date_settles_the_order_of_its_column() {
        assertThat(balances("Ann;1;5;03/04/2027\nBo;2;5;25/04/2027").map(ImportLine.Balance::validUntil))
                .containsExactly(LocalDate.of(2027, 4, 3), LocalDate.of(2027, 4, 25));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Ann;1;-1;                               | fault.csv.visits
            Ann;1;2.5;                              | fault.csv.visits
            Ann;1;1.000;                            | fault.csv.visits
            Ann;1;7/10;                             | fault.csv.visits
            Ann;1;10001;                            | fault.csv.visits
            Ann;1;5;2027-02-30                      | fault.csv.date
            Ann;1;5;Not expired                     | fault.csv.date
            Ann;1;5;Never used                      | fault.csv.date
            Ann;1;5;No expiry until 2028            | fault.csv.date
            Ann;1;5;14-Mar                          | fault.csv.date
            Ann;1;5;25/04/2027_Bo;2;5;04/25/2027    | fault.csv.date
            Ann;1;5;27.03.14                        | fault.csv.order
            Ann;1;5;04/04/2027_Bo;2;5;03/04/2027    | fault.csv.order
            """)
    void a_doubtful_balance_is_never_guessed(String rows, String fault) {
        assertThatThrownBy(() -> balances(rows.replace('_', '\n')))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.faults().values())
                                .singleElement()
                                .asString()
                                .startsWith(fault));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Punches remaining                          | 5 punches               | VISITS
            No. of Class Credits Available             | 5                       | VISITS
            unusedEntries                              | Unlimited               | VISITS
            PUNCH_BALANCE                              | 5                       | VISITS
            Days remaining,Guest visits left,Balance   | 5,5,5                   | IGNORED IGNORED IGNORED
            Punches,Punches used,Available             | 5,5,5                   | IGNORED IGNORED IGNORED
            Classes available                          | Yoga                    | IGNORED
            Punches left,Visits left                   | 5,5                     | IGNORED VISITS
            Credits,Activation Date,Date of expiry     | 5,2027-01-31,Never      | VISITS FIRST_DAY EXPIRY
            Credits,Pass activated on,Plan end date    | 5,2027-01-31,2027-03-31 | VISITS FIRST_DAY EXPIRY
            Credits,Effective from                     | 5,2027-01-31            | VISITS FIRST_DAY
            잔여 수강 횟수,이용 시작일,수강 종료일     | 5,2027-01-31,2027-03-31 | VISITS FIRST_DAY EXPIRY
            Credits,Activated                          | 5,Yes                   | VISITS IGNORED
            Credits,Expires,Account activated          | 5,,2027-01-31           | VISITS EXPIRY IGNORED
            Credits,Expires,Activation Date,Start date | 5,,2027-01-31,          | VISITS EXPIRY IGNORED FIRST_DAY
            """)
    void a_heading_about_passes_is_read_by_its_words_if_its_cells_agree(
            String headings, String cells, String meanings) {
        CsvTable table = new CsvTable("Name," + headings + "\nAnn," + cells);

        assertThat(table.columns().stream().skip(1).map(column -> column.guess().name()))
                .containsExactly(meanings.split(" "));
        assertThat(new MemberReader(table).read(null).lines()).hasSize(1);
    }

    @Test
    void a_list_that_is_read_without_balances_infers_no_pass_columns() {
        CsvTable table =
                new CsvTable("Name,Punches remaining,Activation Date\nAnn,5,03/04/2027").withoutInferredColumns();

        assertThat(table.columns())
                .filteredOn(column -> column.guess() == ColumnMeaning.IGNORED)
                .extracting(CsvTable.Column::heading)
                .containsExactly("Punches remaining", "Activation Date");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Never Expires",
                "Does not expire.",
                "Doesn’t expire",
                "No expiration date",
                "Non-expiring",
                "(no end date)",
                "Expires: never",
                "Lifetime",
                "ＮＥＶＥＲ",
                "만료일 없음",
                "기간 제한 없음"
            })
    void a_cell_that_denies_an_expiry_gives_none(String cell) {
        assertThat(balances("Ann;1;5;" + cell)).containsExactly(new ImportLine.Balance(5, null, null, List.of(), ""));
    }
}
