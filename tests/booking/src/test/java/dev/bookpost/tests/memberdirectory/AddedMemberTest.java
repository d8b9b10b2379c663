package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members whom the studio added or imported, and who have no password yet. */
class AddedMemberTest extends StudioFixture {
    private final String email = TestStudio.newEmail();
    private final Member member = STUDIO.useCases
            .directory()
            .add(STUDIO.operator.member(), email, new Profile("Imported", null, null, null, null), "")
            .value();
    private final Browser browser = new Browser(STUDIO.visitor);

    private static List<String> textsSentTo(String address) {
        return STUDIO.column("select payload->>'text' from email_outbox where recipient = ?", address);
    }

    private String signUp(String path) {
        return browser.send(path, "who=new", "name=Typed", "email=" + email, "newPassword=typed by anyone");
    }

    private void changeAddress(String address) {
        OWNER.send("PATCH", "/api/members/" + member.id(), "{'email': '" + address + "'}")
                .expect(200);
    }

    @Test
    void signing_up_takes_one_email_and_leads_back_to_the_chosen_time() {
        String choice =
                "/resources/%s/book?start=%s&minutes=60".formatted(STUDIO.resource("'capacity': 1"), TestStudio.at(40));
        signUp(choice);
        assertThat(textsSentTo(email)).containsExactly("member-invitation");
        assertThat(STUDIO.useCases.members().hasNoPassword(email)).isTrue();

        Browser mailApp = new Browser(STUDIO.visitor);
        String link = "/reset?token=" + STUDIO.token(email);
        assertThat(mailApp.open(link)).contains("Choose a password").doesNotContain("signed out");
        mailApp.send(link, "password=long enough");
        assertThat(mailApp.path()).isEqualTo(choice);
        assertThat(mailApp.send(choice, "note=")).contains("Confirmed");
    }

    @Test
    void the_link_never_leads_to_another_site() {
        signUp("/sign-in?back=//elsewhere.example");
        browser.send("/reset?token=" + STUDIO.token(email), "password=long enough");
        assertThat(browser.path()).isEqualTo("/");
    }

    @Test
    void a_confirmed_address_is_told_when_staff_replace_it() {
        STUDIO.db.execute("update member set email_confirmed = true where email = ?", email);
        String unconfirmed = TestStudio.newEmail();
        changeAddress(unconfirmed);
        changeAddress("");
        assertThat(textsSentTo(email)).containsExactly("member-email-changed");
        assertThat(textsSentTo(unconfirmed)).isEmpty();
    }

    @Test
    void links_to_choose_a_password_say_how_long_they_work() {
        TestStudio.Person reader = new TestStudio.Person(member, STUDIO.visitor);
        signUp("/sign-in");
        assertThat(email(reader, "member-password-reset")).contains("expires in one hour");
        STUDIO.useCases.directory().invite(STUDIO.operator.member(), member.id());
        assertThat(email(reader, "member-welcome")).contains("expires in seven days");
    }
}
