package dev.bookpost.tests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Inbox.CaughtMail;
import dev.bookpost.domain.studio.profile.Colour;
import dev.bookpost.tests.Client.Answer;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A studio's own words and look, from the page where operators write them to the mail that a member gets. */
@Tag("slow")
class BrandPagesTest {

    private static final String PAGE = "/studio/mails?mail=booking-cancelled.MEMBER&lang=ko";
    private static final Pattern COLOUR = Pattern.compile("#\\w{6}");

    private final String email = Program.newEmail();
    private final Browser operator = browser("OPERATOR", email);

    @AfterEach
    void others_see_the_usual_studio() {
        Program.DB.execute("update studio set colour = default, logo = null, mail_words = default");
    }

    private static Browser browser(String role, String email) {
        Program.staff(email, role);
        Browser browser = new Browser();
        browser.send("/sign-in", "who=known", "email=" + email, "password=long enough");
        return browser;
    }

    @Test
    void a_mail_says_what_the_studio_wrote_in_its_language_and_names_no_stranger() {
        String written = "{name}님, <b>{when}</b>\n$1 {what}";
        assertThat(operator.send(PAGE, "do=save", "subject=또 만나요 {where}", "first=" + written, "second="))
                .contains("Saved", "{name}님, &lt;b&gt;{when}&lt;/b&gt;\n$1 {what}</textarea>");

        String member = Program.newEmail();
        CaughtMail mail = cancellation(member, "ko");
        assertThat(mail.mail().getSubject()).isEqualTo("또 만나요 4층");
        assertThat(mail.mail().getPlainText().replace("\r", "")).containsPattern("회원님, <b>.* 13:00</b>\n\\$1 연습실\n");
        assertThat(mail.mail().getHTMLText()).contains("13:00&lt;/b&gt;").doesNotContain("<b>");
        assertThat(cancellation(Program.newEmail(), "en").mail().getPlainText()).contains("Hello, you cancelled");

        String usual = "{name} 님, 예약을 취소했어요.";
        assertThat(operator.send(PAGE, "do=reset", "first=" + written)).contains(usual + "</textarea>");
        assertThat(operator.open(PAGE)).contains("$1 {what}</textarea>");
        operator.send(PAGE, "do=save", "subject=예약 취소: {when} · {what}", "first=" + usual, "second=다른 날에 또 만나요.");
        assertThat(Program.DB.fetchValue("select mail_words::text from studio")).isEqualTo("{}");
    }

    /** @return the mail about a booking that its member has cancelled */
    private static CaughtMail cancellation(String email, String language) {
        Client member = Program.signUp(email);
        member.send("PATCH", "/api/members/me", "{'locale': '%s'}".formatted(language)).expect(200);
        String room = Program.resource("연습실");
        String id = member.post("/api/bookings", Program.booking(room, Program.slot(13, 60))).expect(201).text("id");
        member.post("/api/bookings/" + id + "/cancel", "").expect(200);
        return Program.mails(email, 3).getLast();
    }

    @Test
    void what_cannot_be_filled_in_is_named_beside_its_field() {
        String endless = "a".repeat(10_000);
        assertThat(operator.send(PAGE, "do=save", "subject= ", "first={until} {{x}|<i>}", "second=" + endless))
                .contains("Enter a subject", "{until} isn’t a valid placeholder", "at most 2,000", "{{x}|&lt;i&gt;}</text");
        assertThat(operator.send(PAGE, "do=save", "subject=a", "first={{x}|<i>}", "second={a\u0000|<i>}"))
                .contains("{x} isn’t a valid placeholder", "{a").doesNotContain("<i>");
        assertThat(operator.open(PAGE)).contains("예약 취소: {when}");
    }

    @Test
    void a_test_goes_to_the_operator_and_saves_nothing() {
        assertThat(operator.send(PAGE, "do=test", "subject=시험 {when}", "first={name}", "second=둘째"))
                .contains("On its way to " + email, "value=\"시험 {when}\"");
        assertThat(Program.mails(email, 2).getLast().mail().getSubject()).isEqualTo("시험 12월 17일 (금) 19:00");
        assertThat(operator.open(PAGE)).contains("예약 취소: {when}");
        assertThat(operator.send("/studio/mails/preview?mail=member-welcome", "subject=a\nBcc: b", "first=<i>{studio}"))
                .contains("&lt;i&gt;Hangang Studio");
    }

    @Test
    void every_text_is_readable_in_the_colour_of_the_studio_or_it_is_refused() {
        for (String colour : List.of("#ffee00", "#777777", "red;}", "")) {
            assertThat(operator.send(PAGE, "do=look", "colour=" + colour)).contains("Choose a darker colour");
        }
        for (String colour : List.of("#767676", "#e10096", "#0000ff", "#000000", "#0d5c75")) {
            assertThat(operator.send(PAGE, "do=look", "colour=" + colour))
                    .contains("Saved", "brand.css?" + colour.substring(1));
            List<Colour> css = COLOUR.matcher(operator.open("/assets/css/brand.css")).results()
                    .map(MatchResult::group).map(Colour::new).toList();
            assertThat(css.getFirst().code()).isEqualTo(colour);
            for (int scheme = 0; scheme < 8; scheme += 4) { // accent, what is on it, text, what is below it
                assertThat(css.get(scheme).isReadableOn(css.get(scheme + 1))).isTrue();
                assertThat(css.get(scheme + 2).isReadableOn(css.get(scheme + 3))).isTrue();
            }
        }
    }

    @Test
    void a_logo_is_a_png_file_and_stands_on_every_page() throws IOException {
        Client client = Program.signIn(email);
        byte[] logo = BrandPagesTest.class.getResourceAsStream("/dev/bookpost/smtp/studio/logo.png").readAllBytes();
        assertThat(upload(client, new String(logo, ISO_8859_1).substring(9))).contains("Choose a PNG file");
        assertThat(upload(client, "a".repeat(1_000_000))).contains("Choose a PNG file");
        assertThat(operator.open("/")).contains("/assets/img/logo.svg");

        upload(client, new String(logo, ISO_8859_1));
        assertThat(operator.open("/")).contains("/assets/img/logo.png?");
        Answer picture = Program.NOBODY.get("/assets/img/logo.png").expect(200);
        assertThat(picture.response().headers().firstValue("Content-Length")).hasValue("" + logo.length);

        operator.send(PAGE, "do=look", "colour=#0d5c75", "noLogo=1");
        assertThat(operator.open("/")).contains("/assets/img/logo.svg");
        Program.NOBODY.get("/assets/img/logo.png").expect(404);
    }

    private static String upload(Client client, String file) {
        String form = """
                --x\r
                Content-Disposition: form-data; name="do"\r
                \r
                look\r
                --x\r
                Content-Disposition: form-data; name="colour"\r
                \r
                #0d5c75\r
                --x\r
                Content-Disposition: form-data; name="logo"; filename="logo.png"\r
                \r
                %s\r
                --x--\r
                """.formatted(file);
        Answer answer = Client.send(client.request(PAGE)
                .header("Content-Type", "multipart/form-data; boundary=x")
                .POST(BodyPublishers.ofString(form, ISO_8859_1)));
        return answer.response().body();
    }

    @Test
    void viewers_read_and_change_nothing_and_members_see_nothing() {
        Browser viewer = browser("VIEWER", Program.newEmail());
        assertThat(Browser.withoutLanguageForm(viewer.open(PAGE))).contains("예약 취소: {when}").doesNotContain("<form");
        assertThat(viewer.open("/studio/mails/preview")).contains("Manage booking");
        for (String button : List.of("save", "reset", "test", "look")) {
            assertThat(viewer.send(PAGE, "do=" + button, "subject=a", "colour=#0d5c75")).contains("You don’t have permission");
        }
        Browser member = browser("MEMBER", Program.newEmail());
        assertThat(member.open(PAGE)).contains("You don’t have permission to do this");
        assertThat(member.open("/studio/mails/preview")).contains("You don’t have permission to do this");
    }
}
