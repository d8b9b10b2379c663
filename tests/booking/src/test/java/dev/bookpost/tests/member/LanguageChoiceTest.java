package dev.bookpost.tests.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What changes the language of an account, and so of its emails. */
class LanguageChoiceTest extends StudioFixture {

    private static String languageOf(String email) {
        return STUDIO.column("select locale from member where email = ?", email).getFirst();
    }

    @Test
    void only_her_own_choice_changes_her_account() {
        Person desk = STUDIO.person("Desk", Role.FRONT_DESK);
        Browser browser = new Browser(desk.client());
        assertThat(browser.open("/studio/day?language=ko")).contains("<html lang=\"ko\"");
        assertThat(languageOf(desk.email())).isEqualTo("en");

        String action = browser.open("/studio/day?language=en&day=2027-03-02")
                .replaceFirst("(?s).*?action=\"(/language[^\"]*)\".*", "$1");
        assertThat(browser.send(action, "locale=ko")).contains("<html lang=\"ko\"");

        assertThat(browser.path()).isEqualTo("/studio/day?day=2027-03-02");
        assertThat(languageOf(desk.email())).isEqualTo("ko");
        assertThat(browser.send("/language?back=//elsewhere.example", "locale=en"))
                .contains("<html lang=\"en\"");
        assertThat(browser.path()).isEqualTo("/");
    }

    @Test
    void a_tab_that_refreshes_itself_keeps_its_language_to_itself() {
        Client.Answer refresh =
                Client.send(OWNER.request("/studio/day?language=ko").header("HX-Request", "true"));

        assertThat(refresh.response().body()).contains("<html lang=\"ko\"");
        assertThat(refresh.header("Set-Cookie")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"en, ko-KR, ko", "ko, en-GB, en", "ko, ja, ko"})
    void an_invited_receptionist_gets_her_browsers_language_with_her_first_password(
            String studio, String browser, String expected) {
        String email = TestStudio.newEmail();
        STUDIO.useCases
                .staff()
                .assign(STUDIO.operator.member().withLocale(Locale.of(studio)), email, "Mina", "front_desk");

        Client.Answer answer = Client.send(STUDIO.visitor
                .request("/confirm?token=" + STUDIO.token(email))
                .header("Accept-Language", browser)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("password=long+enough")));

        assertThat(answer.response().headers().allValues("Set-Cookie"))
                .anyMatch(cookie -> cookie.startsWith("language=" + expected));
        assertThat(languageOf(email)).isEqualTo(expected);
    }
}
