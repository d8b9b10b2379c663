package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An imported pass is never more generous than its row, and an export keeps every balance. */
@Tag("slow")
class ImportLimitsTest extends StudioFixture {
    private final String email = TestStudio.newEmail();

    private static Client.Answer upload(Client client, String csv) {
        return Client.send(client.request("/api/members/import")
                .header("Content-Type", "text/csv")
                .POST(HttpRequest.BodyPublishers.ofString(csv)));
    }

    private String file(String heading, String cell) {
        return "Name,Email,Remaining visits," + heading + "\nAnn," + email + ",5," + cell + "\n";
    }

    private List<String> passes() {
        return STUDIO.column("""
                select concat_ws(' ', visits, 'from ' || valid_from, 'until ' || valid_until)
                from member_pass join member on member.id = member_id where email = ?""", email);
    }

    @ParameterizedTest
    @CsvSource({
        "상태,환불",
        "Status,Refunded",
        "비고,3월 환불 완료",
        "Notes,pass expired",
        "Notes,Ｒｅｆｕｎｄｅｄ",
        "Refunded,Y",
        "환불 여부,O",
        "Active,N",
        "Payment,Chargeback",
        "Billing status,Bounced",
        "결제,미납",
        "Payment,Not paid",
        "Paid,No",
        "Pass status,In arrears",
        "Valid for,No such class"
    })
    void a_row_that_limits_its_pass_adds_none_and_says_so(String heading, String cell) {
        assertThat(upload(OWNER, file(heading, cell))
                        .expect(200)
                        .json()
                        .path("warnings")
                        .toString())
                .contains(cell);
        assertThat(passes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "상태,이용중,5",
        "Status,Active,5",
        "Status,Ａｃｔｉｖｅ.,5",
        "비고,만료 예정,5",
        "Refunded,N,5",
        "Notes,Frozen shoulder,5",
        "Notes,Transferred from the north branch,5",
        "비고,중지 골절,5",
        "강사,정지은,5",
        "소개,양도현,5",
        "상태,사용예정,5",
        "Payment,Card,5",
        "Payment,PayPal,5",
        "Billing,Quarterly,5",
        "Paid,EUR 120,5",
        "결제,카카오페이,5",
        "Payment,150000,5",
        "Birthday,1990-05-17,5",
        "Exp. Date,2026-01-31,5 until 2026-01-31",
        "Valid thru,2026-01-31,5 until 2026-01-31",
        "만료,2026-01-31,5 until 2026-01-31",
        "Start date,2027-06-01,5 from 2027-06-01",
        "시작일,2027-06-01,5 from 2027-06-01"
    })
    void other_rows_get_their_pass(String heading, String cell, String pass) {
        upload(OWNER, file(heading, cell)).expect(200);
        assertThat(passes()).containsExactly(pass);
    }

    @ParameterizedTest
    @CsvSource({
        "Notes,Frozen until further notice,true",
        "Status,Gold,true",
        "Notes,She was refunded,false",
        "Payment,Ask Kim,false"
    })
    void staff_can_overrule_how_a_cell_was_read(String heading, String cell, boolean add) {
        ImportBrowser page = new ImportBrowser(OWNER, file(heading, cell));
        assertThat(page.text()).contains(add ? "Add the pass on line 2 anyway" : "Leave out the pass on line 2");

        page.choose("pass2=" + add).save();
        assertThat(passes()).hasSize(add ? 1 : 0);
    }

    @Test
    void a_refund_is_found_in_a_long_note() {
        upload(OWNER, file("Memo", "Prefers mornings. ".repeat(50) + "Refunded in March"))
                .expect(200);
        assertThat(passes()).isEmpty();
    }

    @Test
    void a_refund_is_found_however_far_down_it_is() {
        String others = IntStream.range(0, 120)
                .mapToObj(n -> "Bo," + n + email + ",0,\n")
                .collect(Collectors.joining());
        upload(OWNER, file("Memo", "refunded").replace("\nAnn", "\n" + others + "Ann"))
                .expect(200);
        assertThat(passes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"EXPIRY,5 until 2026-01-31", "IGNORED,5"})
    void an_unknown_column_of_dates_is_asked_about(String answer, String pass) {
        String csv = file("Lapses", "2026-01-31");
        assertThat(upload(OWNER, csv).expect(400).json().toString()).contains("Lapses");
        ImportBrowser page = new ImportBrowser(OWNER, csv).save();
        assertThat(page.text()).contains("“Lapses” may limit");
        assertThat(passes()).isEmpty();
        page.choose("column4=" + answer).save();
        assertThat(passes()).containsExactly(pass);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Ann,,******2222", "Ann,,010-****-2222", "Ann,,xxx-xxx-2222", "김*수,,", "Ann,an***@mail.example,"
            })
    void masked_values_are_refused(String row) {
        assertThat(upload(OWNER, "Name,Email,Phone\n" + row).expect(400).json().toString())
                .contains("partly hidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void an_export_imports_again_with_the_same_balances(String language) {
        try (TestStudio source = new TestStudio("export_source_" + language);
                TestStudio target = new TestStudio("export_target_" + language)) {
            Client owner = source.operator.client();
            String fields = "'name': 'Yoga; 1|2', 'requiresPass': true";
            UUID yoga = source.resource(fields);
            target.resource(fields);
            Person regular = source.member("Regular");
            String child = "/api/members/"
                    + owner.post("/api/members", "{'name': 'Child'}")
                            .expect(201)
                            .text("id");
            for (String terms : List.of(
                    "10, 'validUntil': '2027-06-30'",
                    "1",
                    "1",
                    "4, 'validFrom': '2027-07-01', 'resourceIds': ['" + yoga + "']")) {
                owner.post(path(regular) + "/passes", "{'visits': " + terms + "}")
                        .expect(201);
                owner.post(child + "/passes", "{'visits': " + terms + "}").expect(201);
            }
            owner.send(
                            "DELETE",
                            child + "/passes/"
                                    + owner.post(child + "/passes", "{'visits': 7}")
                                            .text("id"),
                            "")
                    .expect(204);
            book(regular, yoga, 40);
            String csv = source.operator.page("/studio/members/export?language=" + language);

            assertThat(upload(owner, csv).expect(200).text("passes")).isEqualTo("0");
            assertThat(upload(target.operator.client(), csv).expect(200).text("passes"))
                    .isEqualTo("8");
            assertThat(balancesByName(target))
                    .isEqualTo(balancesByName(source))
                    .contains("Regular 9 null 2027-06-30 0");
        }
    }

    private static List<String> balancesByName(TestStudio studio) {
        Member owner = studio.operator.member();
        return studio.transactions.call(tx -> tx.directory().all()).stream()
                .flatMap(member -> studio.useCases.passes().of(owner, member.id()).stream()
                        .filter(pass -> !pass.revoked())
                        .map(pass -> "%s %d %s %s %d"
                                .formatted(
                                        member.name(),
                                        pass.remaining(),
                                        pass.validFrom(),
                                        pass.validUntil(),
                                        pass.resourceIds().size())))
                .sorted()
                .toList();
    }

    @Test
    void a_pass_for_a_class_that_does_not_exist_yet_says_what_to_do_before_and_after() {
        String name = "Class " + UUID.randomUUID();
        String csv = file("Valid for", "") + "Ann," + email + ",3," + name + "\n";
        assertThat(upload(OWNER, csv).expect(200).json().toString()).contains("Create the class before you import");
        edit(STUDIO.resource("'capacity': 2"), "'names': {'en': '" + name + "'}");
        assertThat(upload(OWNER, csv).expect(200).json().toString()).contains("issue a pass");
        assertThat(passes()).containsExactly("5");
    }

    @ParameterizedTest
    @CsvSource({
        "Name,Bia Paz (refunded),true",
        "Name,Bia Paz - CANCELLED,true",
        "Name,Bia Paz-expired,true",
        "First name,[on hold] Bia,true",
        "이름,김하나(환불),true",
        "이름,김하나환불,true",
        "이름,정지은 정지중,true",
        "'Name,Phone','Bia,010-5550-1234 refunded',true",
        "이름,정지은,false",
        "이름,양도현 (초등),false",
        "Name,Ana Voidescu,false"
    })
    void a_status_word_beside_a_name_is_asked_about(String heading, String cell, boolean asked) {
        ImportBrowser page =
                new ImportBrowser(OWNER, heading + ",Email,Remaining visits\n" + cell + "," + email + ",5\n");
        assertThat(page.text().contains("Leave out the pass on line 2")).isEqualTo(asked);
        page.save();
        assertThat(passes()).containsExactly("5");
    }

    @Test
    void the_error_for_a_long_phone_number_states_the_limit() {
        String phone = "1".repeat(101);
        assertThat(List.of(
                        upload(OWNER, file("Phone", phone)),
                        OWNER.post("/api/members", "{'name': 'Ann', 'phone': '" + phone + "'}")))
                .allSatisfy(answer ->
                        assertThat(answer.expect(400).json().toString()).contains("100 characters"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Credits,Expires,Activation Date; 5,2027-06-30,03/04/2027; Activation Date; dateOrder; 5 until 2027-06-30
            Credits,Expires,Activation Date; 5,2027-06-30,2027-07-01; Activation Date; 2027-07-01; 5 until 2027-06-30
            Punches remaining,Expires; 5,03/04/2027; Punches remaining,Expires; dateOrder; ''
            Punches remaining,Expires; 5,soon; Punches remaining,Expires; soon; ''
            Punches remaining,Renews; 5,2027-06-30; Punches remaining,Renews; may limit; ''
            """)
    void inferred_columns_are_skipped_if_they_would_get_the_file_refused_or_lose_a_pass(
            String headings, String cells, String skipped, String reason, String pass) {
        JsonNode answer = upload(OWNER, "Name,Email," + headings + "\nAnn," + email + "," + cells)
                .expect(200)
                .json();

        assertThat(answer.path("created").asInt()).isOne();
        assertThat(answer.findValuesAsText("heading")).containsExactly(skipped.split(","));
        assertThat(answer.at("/warnings/0").asText()).contains(skipped.replace(",", ", "), reason);
        assertThat(String.join("", passes())).isEqualTo(pass);
    }

    @Test
    void a_file_that_is_also_invalid_without_its_inferred_columns_is_refused() {
        assertThat(upload(OWNER, file("Date of expiry", "03/04/2027"))
                        .expect(400)
                        .json()
                        .toString())
                .contains("dateOrder");
        assertThat(passes()).isEmpty();
    }

    @Test
    void the_api_reads_a_punch_card_and_names_the_columns_that_it_skips() {
        String csv = "Name,Email,Locker,Activation Date,Punches remaining,Expires,,Plan\nAnn," + email
                + ",12,2027-06-01,5,Never Expires,x,Gold";

        assertThat(upload(OWNER, csv).expect(200).json().path("skippedColumns"))
                .map(column ->
                        column.path("number") + ":" + column.path("heading").asText())
                .containsExactly("3:Locker", "7:", "8:Plan");
        assertThat(passes()).containsExactly("5 from 2027-06-01");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Punches remaining,Expires,Activation Date
            Credits,Date of expiry,First day
            """)
    void a_pass_that_expires_before_it_starts_is_left_out_if_skipping_columns_cannot_save_it(String headings) {
        JsonNode answer = upload(OWNER, "Name,Email," + headings + "\nAnn," + email + ",5,2027-06-30,2027-07-01")
                .expect(200)
                .json();

        assertThat(answer.path("created").asInt()).isOne();
        assertThat(answer.path("warnings").toString()).contains("before its first day, 2027-07-01");
        assertThat(passes()).isEmpty();
    }
}
