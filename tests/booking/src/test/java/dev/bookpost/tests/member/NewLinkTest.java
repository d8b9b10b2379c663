package dev.bookpost.tests.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.ClockFixture;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a member can do about a link that has expired, and what she sees of an address that is waiting for one. */
class NewLinkTest extends ClockFixture {
    private final Browser visitor = new Browser(STUDIO.visitor);

    private Person unconfirmed() {
        STUDIO.db.execute(
                "update member set email_confirmed = false where id = ?",
                ann.member().id());
        return ann;
    }

    private boolean isConfirmed() {
        return ann.client().get("/api/members/me").json().path("emailConfirmed").asBoolean();
    }

    @Test
    void an_expired_confirmation_link_offers_a_new_one() {
        String expired = STUDIO.token(unconfirmed().email());
        CLOCK.now = TestStudio.NOW.plus(Duration.ofDays(8));
        STUDIO.useCases.accounts().forget();

        assertThat(visitor.open("/confirm?token=" + expired))
                .contains("has expired", "Email me a new link", "value=\"confirm\"");
        String answer = visitor.send("/new-link", "about=confirm", "email=" + ann.email());
        visitor.send("/confirm?token=" + STUDIO.token(ann.email()), "password=" + TestStudio.PASSWORD);

        assertThat(answer).contains("we’ll email a new link");
        assertThat(isConfirmed()).isTrue();
    }

    @Test
    void the_answer_does_not_tell_who_has_an_account() {
        String welcome = STUDIO.token(ann.email());
        for (String email : List.of(ann.email(), TestStudio.newEmail())) {
            assertThat(visitor.send("/new-link", "about=confirm", "email=" + email))
                    .contains("If this address is waiting");
        }
        assertThat(STUDIO.token(ann.email())).isEqualTo(welcome);
    }

    @Test
    void my_bookings_offers_a_new_link() {
        try (TestStudio strict = new TestStudio("new_link", CLOCK, 1, true)) {
            Person cleo = strict.member("Cleo");
            strict.db.execute("update member set email_confirmed = false where name = 'Cleo'");
            String first = strict.token(cleo.email());

            assertThat(cleo.page("/bookings")).contains("href=\"/new-link\"");
            assertThat(cleo.page("/new-link")).contains(cleo.email());
            assertThat(cleo.submit("/new-link", "about=confirm")).contains("A new link is on its way");
            assertThat(strict.token(cleo.email())).isNotEqualTo(first);
        }
    }

    @Test
    void an_expired_reset_link_offers_a_new_one() {
        visitor.send("/sign-in", "forgot=1", "email=" + ann.email());
        String expired = "/reset?token=" + STUDIO.token(ann.email());
        CLOCK.now = TestStudio.NOW.plus(Duration.ofHours(2));

        assertThat(visitor.open(expired)).contains("Email me a new link", "value=\"reset\"");
        assertThat(visitor.send(expired, "password=something new")).contains("Email me a new link");
        visitor.send("/new-link", "about=reset", "email=" + ann.email());

        assertThat(visitor.send("/reset?token=" + STUDIO.token(ann.email()), "password=something new"))
                .contains("Your password has been changed");
    }

    @Test
    void her_own_address_is_not_called_another_accounts() {
        String[] own = {"part=email", "email=" + ann.email(), "password=" + TestStudio.PASSWORD};
        assertThat(ann.submit("/account", own)).contains("This is already your address");
        String first = STUDIO.token(unconfirmed().email());

        assertThat(ann.submit("/account", own)).contains("A new link is on its way");
        assertThat(STUDIO.token(ann.email())).isNotEqualTo(first);
    }

    @Test
    void the_account_page_shows_a_new_address_until_it_is_confirmed() {
        String address = TestStudio.newEmail();
        assertThat(ann.page("/account")).doesNotContain("Waiting for confirmation");

        ann.submit("/account", "part=email", "email=" + address, "password=" + TestStudio.PASSWORD);
        assertThat(ann.page("/account")).contains("Waiting for confirmation", address);

        ann.submit("/confirm?token=" + STUDIO.token(address));
        assertThat(ann.page("/account")).doesNotContain("Waiting for confirmation");
    }

    @Test
    void a_new_link_names_the_booking_that_waits_for_it() {
        try (TestStudio strict = new TestStudio("new_link_held", CLOCK, 1_000, true)) {
            Person cleo = strict.member("Cleo");
            strict.db.execute("update member set email_confirmed = false where name = 'Cleo'");
            cleo.book(strict.resource("'name': 'Pottery'"), 42, 43).expect(201);

            cleo.submit("/new-link", "about=confirm");

            assertThat(QueuedEmails.of(strict, cleo, "member-welcome").getLast().getPlainText())
                    .containsPattern("holding Pottery on Tuesday 2 March, 18:00 for you until Monday 1 March, \\d\\d:");
        }
    }
}
