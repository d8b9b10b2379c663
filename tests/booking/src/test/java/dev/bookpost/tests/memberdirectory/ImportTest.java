package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an import does to members who exist already, through the API and on the page. */
@Tag("slow")
class ImportTest extends StudioFixture {
    /** Keeps the names of one test apart from those of the others. */
    private final String family = "F" + UUID.randomUUID().toString().substring(0, 8);

    private final String address = TestStudio.newEmail();

    private String fill(String text) {
        return text.replace("|", "\n").replace("ADDRESS", address).replace("~", " " + family);
    }

    private Client.Answer upload(String csv) {
        return upload("", csv);
    }

    private Client.Answer upload(String query, String csv) {
        return Client.send(OWNER.request("/api/members/import" + query)
                .header("Content-Type", "text/csv")
                .POST(BodyPublishers.ofString(fill(csv))));
    }

    private ImportBrowser preview(String csv) {
        return new ImportBrowser(OWNER, fill(csv));
    }

    private List<String> members() {
        return STUDIO.column("""
                select trim(concat_ws(' ', replace(name, ?, ''), case when email = ? then '@' end, phone))
                from member where name like ? or email = ? order by name
                """, " " + family, address, "%" + family, address);
    }

    private List<String> passes() {
        return STUDIO.column("""
                select concat_ws(' ', replace(name, ?, ''), visits, valid_until)
                from member_pass join member on member.id = member_id where name like ? order by 1
                """, " " + family, "%" + family);
    }

    private void givePassword() {
        STUDIO.db.execute("update member set password_hash = 'chosen' where email = ?", address);
    }

    @Test
    void the_api_adds_a_child_beside_an_account_that_has_a_password() {
        upload("name,email,phone|Mother~,ADDRESS,010-1");
        givePassword();
        upload("name,email,phone|Child~,ADDRESS,010-2").expect(200);
        upload("name,email,phone|Child~,ADDRESS,010-2").expect(200);
        assertThat(members()).containsExactly("Child 010-2", "Mother @ 010-1");
    }

    @Test
    void the_api_adds_a_sibling_and_leaves_the_owner_of_the_address() {
        upload("name,email,phone|Hana~,ADDRESS,010-1");

        Client.Answer answer = upload("name,email,phone|Doyun~,ADDRESS,010-2");

        assertThat(members()).containsExactly("Doyun 010-2", "Hana @ 010-1");
        assertThat(answer.json().path("warnings").toString()).contains(fill("Hana~ keeps this email address"));
    }

    @Test
    void the_api_keeps_saved_values_and_reports_those_of_the_file() {
        upload("name,email,phone,language|Ann~,ADDRESS,010-1,en");

        Client.Answer answer = upload("name,email,phone,language|Ann~,ADDRESS,010-2,ko");

        assertThat(answer.text("unchanged")).isEqualTo("1");
        assertThat(answer.json().path("warnings").toString()).contains("010-2", "한국어", "The saved value is kept");
        assertThat(members()).containsExactly("Ann @ 010-1");
    }

    @Test
    void the_first_of_a_family_keeps_the_address_in_any_later_order() {
        upload("name,email,visits left|Mother~,ADDRESS,3|Child~,ADDRESS,5").expect(200);
        assertThat(upload("name,email,visits left|Child~,ADDRESS,5|Mother~,ADDRESS,3")
                        .text("unchanged"))
                .isEqualTo("2");
        upload("name,email|Child~,ADDRESS").expect(200);
        assertThat(members()).containsExactly("Child", "Mother @");
        assertThat(passes()).containsExactly("Child 5", "Mother 3");
    }

    @Test
    void the_page_adds_and_fills_but_replaces_nothing_by_default() {
        upload("name,email|Mother~,ADDRESS");
        preview("name,email,phone|Child~,ADDRESS,010-2").save();
        preview("name,email,phone|Mother~,ADDRESS,010-1").save();
        ImportBrowser page = preview("name,email,phone|Mother~,ADDRESS,010-9");
        assertThat(page.text()).contains("010-9", "010-1");
        page.save();
        assertThat(members()).containsExactly("Child 010-2", "Mother @ 010-1");
    }

    @Test
    void the_page_replaces_what_was_chosen_and_previewed() {
        upload("name,email,phone|Ann~,ADDRESS,010-1");
        ImportBrowser page = preview("name,email,phone|Anne~,ADDRESS,010-2").save("names=RENAME", "replace=1");
        assertThat(page.text()).contains("Your choices changed");
        assertThat(members()).containsExactly("Ann @ 010-1");
        assertThat(page.save().text()).contains("Import complete");
        assertThat(members()).containsExactly("Anne @ 010-2");
    }

    @Test
    void one_line_can_be_the_same_person_under_another_name() {
        upload("name,email|Ann~,ADDRESS");
        preview("name,email,credits|Annie~,ADDRESS,4")
                .choose("line2=SAME_PERSON")
                .save();
        assertThat(members()).containsExactly("Ann @");
        assertThat(passes()).containsExactly("Ann 4");
    }

    @Test
    void not_even_the_page_renames_an_account_that_has_a_password() {
        upload("name,email|Ann~,ADDRESS");
        givePassword();
        preview("name,email|Anne~,ADDRESS").choose("names=RENAME").save();
        assertThat(members()).containsExactly("Ann @");
    }

    @Test
    void every_change_can_be_seen() {
        ImportBrowser page = preview(IntStream.rangeClosed(1, 150)
                .mapToObj(n -> "Guest " + n + "~")
                .collect(Collectors.joining("|", "name|", "")));
        String shown = page.text() + page.press("?page=1").text();
        assertThat(IntStream.rangeClosed(1, 150)).allMatch(n -> shown.contains(fill("Guest " + n + "~")));
    }

    @Test
    void the_meaning_of_a_column_can_be_changed() {
        ImportBrowser page = preview("Who,Reach,Balance|Ann~,ADDRESS,7");
        assertThat(page.fields()).containsEntry("column1", "IGNORED");
        page.choose("column1=NAME", "column2=EMAIL", "column3=VISITS").save();
        assertThat(members()).containsExactly("Ann @");
        assertThat(passes()).containsExactly("Ann 7");
    }

    @Test
    void balances_become_passes_once() {
        String csv = "name,email,remaining visits,expiry date|Ann~,ADDRESS,7,2027-06-30|Ann~,ADDRESS,2,|Bo~,,0,";
        assertThat(upload(csv).text("passes")).isEqualTo("2");
        assertThat(upload(csv).text("passes")).isEqualTo("0");
        assertThat(upload(csv.replace("7,2027-06-30", "5,2027-07-31")).json().path("warnings"))
                .hasSize(1);
        assertThat(passes()).containsExactly("Ann 2", "Ann 7 2027-06-30");
    }

    @Test
    void an_ambiguous_date_is_asked_about() {
        String csv = "name,visits left,expires|Ann~,5,03/04/2027";
        assertThat(upload(csv).expect(400).json().toString()).contains("line 2, column 3", "dateOrder");
        upload("?dateOrder=DAY_FIRST", csv.replace("Ann", "Bo")).expect(200);
        ImportBrowser page = preview(csv).save();
        assertThat(page.text()).contains("3 April 2027", "4 March 2027");
        page.choose("dateOrder=MONTH_FIRST").save();
        assertThat(passes()).containsExactly("Ann 5 2027-03-04", "Bo 5 2027-04-03");
    }

    @ParameterizedTest
    @ValueSource(strings = {"???", "Jos?", "Jos\ufffd", "JosÃ©"})
    void damaged_text_is_never_stored(String name) {
        upload("name,email|" + name + ",ADDRESS").expect(400);
        upload("name,email|José~,ADDRESS");
        assertThat(upload("name,email,phone|" + name + ",ADDRESS,010-1").json().path("warnings"))
                .hasSize(1);
        assertThat(members()).containsExactly("José @ 010-1");
    }

    @Test
    void dropped_leading_zeros_neither_duplicate_nor_overwrite() {
        upload("name,email,phone|Ann~,,010-1234-5678|Bo~,ADDRESS,02-123-4567");
        upload("name,email,phone|Ann~,,1012345678|Bo~,ADDRESS,21234567").expect(200);
        assertThat(members()).containsExactly("Ann 010-1234-5678", "Bo @ 02-123-4567");
    }

    @Test
    void a_section_heading_is_not_a_member_unless_staff_say_so() {
        upload("이름,연락처|월수금 오전반,|Ann~,010-1").expect(200);
        assertThat(STUDIO.column("select name from member")).doesNotContain("월수금 오전반");
        preview("name,phone|Monday~,|Bo~,010-2|Cy~,010-3|Note~,")
                .choose("line2=ADD", "line5=SKIP")
                .save();
        assertThat(members()).containsExactly("Ann 010-1", "Bo 010-2", "Cy 010-3", "Monday");
    }

    @Test
    void each_invitation_has_a_link_that_works() {
        String other = TestStudio.newEmail();
        upload("?invite", "name,email|Ann~,ADDRESS|Child~,ADDRESS|Bo~," + other).expect(200);
        for (String email : List.of(address, other)) {
            assertThat(STUDIO.useCases
                            .members()
                            .read(Token.Purpose.CONFIRM, STUDIO.token(email))
                            .address())
                    .isEqualTo(new EmailAddress(email));
            assertThat(STUDIO.column("select kind from email_outbox where bulk and recipient = ?", email))
                    .hasSize(1);
        }
    }

    @Test
    void an_import_does_not_wait_for_the_studio_lock() {
        STUDIO.transactions.run(tx -> {
            tx.resources().lockStudio();
            upload("name|Ann~").expect(200);
        });
    }

    @Test
    void a_balance_is_not_imported_again_after_its_member_changed_address() {
        String csv = "name,email,phone,visits left|Ann~,ADDRESS,010-1,7";
        upload(csv).expect(200);
        STUDIO.db.execute("update member set email = ? where email = ?", TestStudio.newEmail(), address);
        assertThat(upload(csv).json().path("warnings").toString()).contains("same name and phone number");
        upload(csv).expect(200);
        assertThat(passes()).containsExactly("Ann 7");
    }

    @Test
    void a_family_member_is_recognised_after_the_address_was_given_up() {
        upload("name,email,visits left|Mother~,ADDRESS,3|Child~,ADDRESS,5").expect(200);
        STUDIO.db.execute("update member set email = ? where email = ?", TestStudio.newEmail(), address);
        upload("name,email,visits left|Child~,ADDRESS,5").expect(200);
        assertThat(members()).containsExactly("Child @", "Mother");
        assertThat(passes()).containsExactly("Child 5", "Mother 3");
    }

    @Test
    void a_family_member_who_is_matched_by_name_alone_is_pointed_out() {
        String other = TestStudio.newEmail();
        upload("name,email|Child~," + other).expect(200);
        assertThat(preview("name,email,visits left|Mother~,ADDRESS,3|Child~,ADDRESS,5")
                        .text())
                .contains("Only the name matches the member at " + other);
    }

    @ParameterizedTest
    @CsvSource({
        "030 445566, +49 30 445566",
        "+49 (0)30 445566, 030 445566",
        "030 445566, 0049 30 445566",
        "(212) 555-0100, +1 212 555 0100",
        "087 1234567, +353871234567",
        "+49 30 445566, 4930445566"
    })
    void a_country_code_does_not_make_a_new_member(String stored, String given) {
        upload("name,phone|Ann~," + stored).expect(200);
        preview("name,phone|Ann~," + given).save();
        assertThat(members()).containsExactly("Ann " + stored);
    }

    @Test
    void a_country_code_does_not_split_the_lines_of_one_person() {
        upload("name,email,phone|Ann~,,030 445566|Ann~,,+49 30 445566|Bo~,ADDRESS,030 7788|Bo~,ADDRESS,+49 30 7788")
                .expect(200);
        assertThat(members()).containsExactly("Ann 030 445566", "Bo @ 030 7788");
    }

    @Test
    void another_country_code_or_name_is_another_person() {
        upload("name,phone|Ann~,+49 30 445566").expect(200);
        upload("name,phone|Ann~,+36 30 445566|Ann~,+31 30 445566|Bo~,030 445566")
                .expect(200);
        assertThat(members()).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Vorname;Nachname;E-Mail|Ann;~;ADDRESS|Bo;~;bo.ADDRESS",
                "Vorname;Nachname;E-Mail;Phone|Ann;~;ADDRESS;1|Bo;~;ADDRESS;2"
            })
    void an_unknown_name_heading_is_asked_about_once(String csv) {
        ImportBrowser page = preview(csv);
        assertThat(page.text()).containsOnlyOnce("Which column holds the name?").doesNotContain("enter a name");
        page.choose("column1=FIRST_NAME", "column2=LAST_NAME").save();
        assertThat(members()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "Łukasz, Lukasz",
        "Soren, Søren",
        "Weiß, WEISS",
        "Jürgen Müller, Juergen Mueller",
        "Đặng, Dang",
        "José, Jose"
    })
    void another_spelling_at_the_same_address_is_the_same_person(String stored, String other) {
        upload("name,email|" + stored + "~,ADDRESS").expect(200);

        Client.Answer answer = upload("name,email,visits left|" + other + "~,ADDRESS,3");

        assertThat(members()).containsExactly(stored + " @");
        assertThat(passes()).containsExactly(stored + " 3");
        assertThat(answer.json().path("warnings").toString()).doesNotContain(other);
    }

    @Test
    void another_spelling_is_also_the_same_relative_and_the_same_person_within_a_file() {
        upload("name,email|Bjørn~,ADDRESS|Bjorn~,ADDRESS|Michał~,ADDRESS|Michal~,ADDRESS")
                .expect(200);
        upload("name,email,visits left|Michal~,ADDRESS,3").expect(200);

        assertThat(members()).containsExactly("Bjørn @", "Michał");
        assertThat(passes()).containsExactly("Michał 3");
    }

    @ParameterizedTest
    @CsvSource({"Łukasz, Łucja", "Jae, Ja", "Jan, Jana", "Thúy, Thủy", "김민수, 김민서", "李伟, 李薇"})
    void siblings_with_similar_names_stay_apart(String first, String second) {
        upload("name,email|" + first + "~,ADDRESS").expect(200);
        upload("name,email|" + second + "~,ADDRESS").expect(200);

        assertThat(members()).containsExactlyInAnyOrder(first + " @", second);
    }

    @ParameterizedTest
    @CsvSource({"Kim Min Ji, Kim Ji Min", "Nguyen Thúy, Nguyen Thủy"})
    void siblings_in_one_file_keep_their_own_passes(String first, String second) {
        upload("name,email,visits left|" + first + "~,ADDRESS,3|" + second + "~,ADDRESS,5")
                .expect(200);

        assertThat(members()).containsExactlyInAnyOrder(first + " @", second);
        assertThat(passes()).containsExactlyInAnyOrder(first + " 3", second + " 5");
    }
}
