package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.booking.Approvals;
import dev.bookpost.application.booking.Bookings;
import dev.bookpost.application.booking.Reminders;
import dev.bookpost.application.internal.UseCaseFactory;
import dev.bookpost.application.member.Members;
import dev.bookpost.application.member.Profile;
import dev.bookpost.application.token.internal.ApiTokens;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.ResourceRepository;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.token.internal.ApiToken;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Someone else's store, which implements only the released methods of {@link StudioRepositories}. */
class ReleasedRepositoriesTest extends StudioFixture {
    private static final Slot SLOT = new Slot(TestStudio.at(20), TestStudio.at(21));

    private final Clock clock = new MovableClock();
    private final Transactions store = new Transactions() {
        @Override
        public <R> R call(Function<Transaction, R> work) {
            return STUDIO.transactions.call(tx -> work.apply(
                    new Transaction(tx.members(), resources(tx), tx.bookings(), tx.outbox(), tx.mailDesk())));
        }
    };
    private final Approvals approvals = STUDIO.useCases.approvals();
    private final UseCaseFactory useCases = new UseCaseFactory(store, approvals, clock);
    private final Members members =
            new Members(store, approvals, STUDIO.useCases.members().passwords(), clock);
    private final Member owner = STUDIO.operator.member();
    private final Person ann = STUDIO.member("Ann");
    private final UUID room = STUDIO.resource("'capacity': 1");

    @Test
    void a_booking_is_confirmed_by_email_and_writes_no_event() {
        List<String> eventsBefore = STUDIO.column("select count(*) from studio_event");

        new Bookings(store, approvals, new Reminders(clock), clock)
                .book(ann.member(), new Bookings.Wish(room, ann.member().id(), SLOT, "", null, true));

        assertThat(emails(ann)).containsExactly("booking-confirmed");
        assertThat(STUDIO.column("select count(*) from studio_event")).isEqualTo(eventsBefore);
    }

    @Test
    void the_event_feed_is_not_found() {
        assertRefused(Code.NOT_FOUND, () -> useCases.events().read(owner, new Page.Request(null, 10)));
    }

    @Test
    void retrying_the_webhook_does_nothing() {
        assertThatNoException().isThrownBy(() -> useCases.webhookMonitor().retryNow(owner));
    }

    @Test
    void api_tokens_cannot_be_issued_used_or_revoked() {
        ApiTokens tokens = UseCaseFactory.apiTokens(members);
        ApiToken draft = tokens.draft(owner, UUID.randomUUID(), "Site", "viewer", null);

        assertRefused(Code.NOT_FOUND, () -> tokens.issue(draft, TestStudio.PASSWORD));
        assertRefused(Code.NOT_FOUND, () -> tokens.revoke(owner, draft.id()));
        assertThat(tokens.list(owner)).isEmpty();
        assertThat(tokens.authenticate(ApiToken.newSecret())).isEmpty();
    }

    @Test
    void a_waitlist_request_is_refused_rather_than_dropped() {
        book(STUDIO.member("Ben"), room, 20);

        assertRefused(
                Code.EMAIL_UNCONFIRMED, () -> useCases.waitlists().joinOnceConfirmed(ann.member(), room, SLOT, ""));
    }

    @Test
    void the_call_list_is_empty() {
        book(ann, room, 20);
        Filter ofAnn = new Filter(null, null, ann.member().id(), null, null);

        useCases.calls().close(owner, ann.member().id(), List.of(1L));

        assertThat(useCases.calls().open(owner, ofAnn, 10)).isEmpty();
        assertThat(useCases.calls().isAnyDelayed(owner)).isFalse();
        assertThat(useCases.calls().familyContacts(owner, List.of(ann.member().id())))
                .isEmpty();
    }

    @Test
    void confirming_an_address_ends_the_other_sessions() {
        String email = TestStudio.newEmail();
        members.signUp(email, TestStudio.PASSWORD, new Profile("Cy", null, null, null, null));
        String session =
                members.signIn(email, TestStudio.PASSWORD, "test").token().text();

        members.confirm(STUDIO.token(email), "another session", TestStudio.PASSWORD);

        assertThat(members.findBySession(session)).isEmpty();
    }

    private static void assertRefused(Code code, ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    private static ResourceRepository resources(Transaction tx) {
        Object released = proxy(
                (self, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(self, method, arguments)
                        : method.invoke(StudioRepositories.of(tx), arguments),
                StudioRepositories.class);
        return (ResourceRepository) proxy(
                (self, method, arguments) -> method.getDeclaringClass() == StudioRepositories.Provider.class
                        ? released
                        : method.invoke(tx.resources(), arguments),
                ResourceRepository.class,
                StudioRepositories.Provider.class);
    }

    private static Object proxy(InvocationHandler handler, Class<?>... types) {
        return Proxy.newProxyInstance(types[0].getClassLoader(), types, handler);
    }
}
