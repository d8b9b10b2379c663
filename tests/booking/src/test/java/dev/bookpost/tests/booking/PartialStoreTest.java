package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.booking.Approvals;
import dev.bookpost.application.booking.Bookings;
import dev.bookpost.application.booking.Reminders;
import dev.bookpost.application.timetable.internal.Rosters;
import dev.bookpost.application.waitlist.Waitlists;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.ResourceRepository;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A store that reuses the built-in resources and locks, but has its own waitlists and may lack other repositories. */
class PartialStoreTest extends StudioFixture {
    private final Clock clock = new MovableClock();
    private final Approvals approvals = STUDIO.useCases.approvals();
    private final Person ann = STUDIO.member("Ann");
    private final Person ben = STUDIO.member("Ben");
    private final String teacher = "'teacher': '" + UUID.randomUUID() + "'";
    private final UUID yoga = STUDIO.resource(teacher);
    private final Filter ofYoga = new Filter(null, yoga, null, TestStudio.NOW, null);

    @BeforeEach
    void bookAnnAndLetBenWait() {
        book(ann, yoga, 40);
        join(ben, yoga, 40).expect(201);
    }

    @Test
    void a_waitlist_needs_no_passes_unless_its_resource_does() {
        Waitlists waitlists = new Waitlists(storeWithout(PassRepository.class), approvals, clock);
        assertThat(waitlists.obstacle(
                        waitlists.list(STUDIO.operator.member(), ofYoga).getFirst()))
                .isEmpty();
    }

    @Test
    void a_roster_needs_no_directory() {
        Rosters rosters = new Rosters(storeWithout(DirectoryRepository.class), clock);
        assertThat(rosters.read(STUDIO.operator.member(), ofYoga, null).visits())
                .hasSize(1);
    }

    @Test
    void a_booking_cannot_take_the_teacher_from_the_waitlist_of_another_resource() {
        Slot slot = new Slot(TestStudio.at(40), TestStudio.at(41));
        Bookings.Wish wish =
                new Bookings.Wish(STUDIO.resource(teacher), ann.member().id(), slot, "", null, true);
        STUDIO.db.execute("delete from booking where resource_id = ?", yoga);
        Bookings bookings = new Bookings(storeWithout(), approvals, new Reminders(clock), clock);
        assertThatThrownBy(() -> bookings.book(ann.member(), wish))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.detail()).isEqualTo("fault.waitlist.reserved"));
    }

    private static Transactions storeWithout(Class<?>... missing) {
        return new Transactions() {
            @Override
            public <R> R call(Function<Transaction, R> work) {
                return STUDIO.transactions.call(tx -> work.apply(new Transaction(
                        tx.members(), resources(tx, List.of(missing)), tx.bookings(), tx.outbox(), tx.mailDesk())));
            }
        };
    }

    private static ResourceRepository resources(Transaction tx, List<Class<?>> missing) {
        return proxy(ResourceRepository.class, (self, method, arguments) -> {
            if (method.getName().equals("featureRepository") && missing.contains((Class<?>) arguments[0])) {
                return InvocationHandler.invokeDefault(self, method, arguments);
            }
            Object result = method.invoke(tx.resources(), arguments);
            return result instanceof WaitlistRepository waitlists ? withDefaults(waitlists) : result;
        });
    }

    private static WaitlistRepository withDefaults(WaitlistRepository builtIn) {
        return proxy(
                WaitlistRepository.class,
                (self, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(self, method, arguments)
                        : method.invoke(builtIn, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
