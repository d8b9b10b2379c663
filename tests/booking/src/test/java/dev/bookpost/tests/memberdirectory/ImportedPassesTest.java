package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.jdbc.Tables;
import java.net.http.HttpRequest;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A balance in a file becomes a pass that bookings can use, or the import says why it does not. */
class ImportedPassesTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("imported_passes");

    @AfterEach
    void reset() {
        Tables.empty(STUDIO.db, "resource");
    }

    private static String file(String headings, String cells) {
        return "Name,Email,Remaining visits,%s%nAnn,ann@mail.example,7,%s%n".formatted(headings, cells);
    }

    private static Client.Answer preview(String csv) {
        return Client.send(STUDIO.operator
                .client()
                .request("/api/members/import?dryRun")
                .header("Content-Type", "text/csv")
                .POST(HttpRequest.BodyPublishers.ofString(csv)));
    }

    private static String warnings(String csv) {
        return preview(csv).expect(200).json().path("warnings").toString();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Billing City,Billing State,Billing Zip|Fresno,CA,93650",
                "BillingStreet,BillingState,BillingPostalCode|12 Frozen Lake Rd,Minnesota,55001-1234",
                "Billing State/Province,Billing Zip/Postal Code|Novara,28100",
                "BILLING_STATE,BILLING_POSTCODE|NO,20270314",
                "Shipping Address Line 1,Shipping State|12-3-15,Tokyo",
                "POAddressLine1,POCity,PORegion,POPostalCode|1/2/34,Void,Meuse,55190",
                "주소,상세 주소,우편번호|인천 강화군 양도면,12-3-15,23052"
            })
    void a_postal_address_says_nothing_about_a_pass(String headings, String cells) {
        STUDIO.resource("'requiresPass': true");

        assertThat(preview(file(headings, cells)).expect(200).text("passes")).isEqualTo("1");
        assertThat(warnings(file(headings, cells))).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource({
        "Billing state,Past due",
        "Billing state,Refunded",
        "Billing state,past_due",
        "billing_state,Delinquent",
        "Payment state,Unknown",
        "State,Frozen"
    })
    void a_state_that_is_a_status_still_withholds_the_pass(String heading, String cell) {
        assertThat(preview(file(heading, cell)).expect(200).text("passes")).isEqualTo("0");
    }

    @Test
    void a_first_day_after_the_expiry_leaves_out_only_that_pass() {
        String csv = file("First day,Expiry date", "2027-06-02,2027-06-01");

        assertThat(preview(csv).expect(200).text("created")).isEqualTo("1");
        assertThat(preview(csv).text("passes")).isEqualTo("0");
        assertThat(warnings(csv)).contains("Line 2", "before its first day, 2027-06-02");
        assertThat(preview(file("First day,Expiry date", "2027-06-02 | 2027-05-01,2027-06-01 | 2027-06-01")
                                .replace(",7,", ",7 | 3,"))
                        .text("passes"))
                .isEqualTo("1");
        ImportBrowser page = new ImportBrowser(STUDIO.operator.client(), csv);
        assertThat(page.text()).contains("before its first day");
        page.save();
        assertThat(preview(csv).text("unchanged")).isEqualTo("1");
        assertThat(preview(csv.replace("06-02", "06-01")).text("passes")).isEqualTo("1");
        preview(csv.replace(",7,", ",0,")).expect(200);
    }

    @Test
    void the_import_warns_about_passes_that_no_booking_would_use() {
        UUID yoga = STUDIO.resource("'name': 'Yoga'");
        String anywhere = file("Valid for", "");
        assertThat(warnings(anywhere)).contains("Requires a pass");
        assertThat(new ImportBrowser(STUDIO.operator.client(), anywhere).text()).contains("Requires a pass");
        assertThat(warnings("Name\nAnn\n")).isEqualTo("[]");

        STUDIO.resource("'name': 'Barre', 'requiresPass': true");
        assertThat(warnings(anywhere)).isEqualTo("[]");
        assertThat(warnings(file("Valid for", "Yoga"))).contains("Requires a pass");

        STUDIO.db.execute("update resource set requires_pass = true where id = ?", yoga);
        assertThat(warnings(file("Valid for", "Yoga"))).isEqualTo("[]");
    }
}
