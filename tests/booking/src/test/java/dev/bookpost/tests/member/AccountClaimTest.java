package dev.bookpost.tests.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.studio.calendar.CalendarFeeds;
import dev.bookpost.application.studio.member.Members;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sam has signed up with Una's address, and she takes the account over. */
class AccountClaimTest extends StudioFixture {

    private final Members members = STUDIO.useCases.members();
    private final CalendarFeeds feeds = STUDIO.useCases.feeds();
    private final String address = TestStudio.newEmail();
    private final Member sam = members.signUp(
            address, TestStudio.PASSWORD, new Profile("Sam", null, null, "Pacific/Auckland", false), null);

    private void claim(String how) {
        switch (how) {
            case "link" -> members.confirm(STUDIO.token(address), "", null, null);
            case "link and password" -> members.confirm(STUDIO.token(address), "", "her own password", null);
            case "reset" -> resetPassword();
            default ->
                OWNER.send("PATCH", "/api/members/" + sam.id(), "{'emailConfirmed': true}")
                        .expect(200);
        }
    }

    private void resetPassword() {
        members.forgotPassword(address, null);
        members.resetPassword(STUDIO.token(address), "her own password");
    }

    private Member stored() {
        return STUDIO.useCases.accounts().get(STUDIO.operator.member(), sam.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"link", "link and password", "reset", "site"})
    void his_choices_are_reset_and_his_requests_in_flight_are_refused(String how) {
        UUID room = STUDIO.resource("'capacity': 1, 'reminderLead': 'PT1H'");
        OWNER.post("/api/bookings", request(room, 40, "'memberId': '" + sam.id() + "'"))
                .expect(201);
        STUDIO.db.execute("delete from email_outbox where kind = 'booking-confirmed'");

        claim(how);

        assertThat(stored().zone()).hasToString("UTC");
        assertThat(stored().reminders()).isTrue();
        assertThat(reminders(new TestStudio.Person(sam, OWNER))).isOne();
        STUDIO.db.execute("delete from email_outbox where kind = 'booking-reminder'");
        resetPassword(); // His requests must be refused even once the account has a password again.
        assertThat(List.<Runnable>of(
                        () -> feeds.create(null, sam, "MEMBER", ""),
                        () -> feeds.revoke(sam, UUID.randomUUID()),
                        () -> STUDIO.useCases.accounts().signOutElsewhere(sam, ""),
                        () -> STUDIO.useCases.accounts().change(sam, new Profile(null, null, null, null, false))))
                .allSatisfy(request -> assertThatThrownBy(request::run).hasMessage("unauthenticated"));
    }

    @Test
    void a_member_who_confirms_her_own_account_keeps_her_choices_and_her_requests() {
        String session =
                members.signIn(address, TestStudio.PASSWORD, "test").token().text();

        members.confirm(STUDIO.token(address), session, null, null);

        assertThat(stored()).isEqualTo(sam.withConfirmed(sam.email()));
        feeds.create(session, sam, "MEMBER", "");
        assertThat(feeds.of(sam)).hasSize(1);
    }

    @Test
    void a_feed_does_not_outlast_the_session_of_a_confirmed_account() {
        Members.Session stolen = members.signIn(STUDIO.member("Ann").email(), TestStudio.PASSWORD, "test");
        String ann = stolen.member().emailText();
        members.forgotPassword(ann, null);
        members.resetPassword(STUDIO.token(ann), "her own password");

        assertThatThrownBy(() -> feeds.create(stolen.token().text(), stolen.member(), "MEMBER", ""))
                .hasMessage("unauthenticated");
    }
}
