package dev.bookpost.application.internal;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.booking.Approvals;
import dev.bookpost.application.booking.Bookings;
import dev.bookpost.application.booking.internal.BookingView;
import dev.bookpost.application.booking.internal.CallerTransactions;
import dev.bookpost.application.booking.internal.RequestKeys;
import dev.bookpost.application.member.Access;
import dev.bookpost.application.series.WeeklySeries;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingWindow;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.Role;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One API request about bookings: who sent it, whom it acts as, and the views for its answer. For example:
 *
 * <pre>{@code
 * BookingRequest request = factory.request(desk).askedBy(annId, window);
 * Booking booking = request.useCases().bookings().book(request.actor(), wish, window);
 * return request.view(booking);
 * }</pre>
 *
 * <p>A view is read in the transaction that returned its booking. A second transaction could fail under load, and turn a
 * committed booking into an error.
 */
@NullMarked
public final class BookingRequest {
    private final Transactions transactions;
    private final Approvals approvals;
    private final Clock clock;
    private final Member caller;
    private final Member member;
    private final Map<UUID, BookingView> views = new HashMap<>();

    BookingRequest(Transactions transactions, Approvals approvals, Clock clock, Member caller, Member member) {
        this.transactions = transactions;
        this.approvals = approvals;
        this.clock = clock;
        this.caller = caller;
        this.member = member;
    }

    /** Returns a request that follows this member's rules. The caller must run the desk and name her, or be that member. */
    public BookingRequest askedBy(@Nullable UUID namedMember, BookingWindow window) {
        return actingAs(namedMember, window)
                .orElseThrow(() -> Refusal.because(Refusal.Code.NOT_FOUND, "fault.member.unknown"));
    }

    /** Returns nothing if there is no such member. */
    private Optional<BookingRequest> actingAs(@Nullable UUID namedMember, BookingWindow window) {
        UUID memberId = requireNonNullElse(namedMember, caller.id());
        Access.toBook(caller, memberId);
        new Faults()
                .unless(window == BookingWindow.ENFORCED, "override", "fault.override.asked")
                .unless(namedMember != null || caller.role() == Role.MEMBER, "memberId", "fault.missing")
                .refuse();
        return memberId.equals(caller.id())
                ? Optional.of(this)
                : transactions
                        .call(tx -> tx.members().lock(memberId))
                        .map(found -> new BookingRequest(transactions, approvals, clock, caller, found));
    }

    /** Like {@link #askedBy}, for the member who has this booking. A deleted member's booking cannot be changed. */
    public BookingRequest askedByMemberOf(UUID bookingId, BookingWindow window) {
        UUID memberId =
                transactions.call(tx -> Bookings.visible(tx, caller, bookingId)).memberId();
        return actingAs(memberId, window).orElseThrow(() -> new Refusal(Refusal.Code.WRONG_STATE));
    }

    /** Returns the account to pass to the use cases. Staff vouch for a member's address, and gain no rights from her role. */
    public Member actor() {
        return member.id().equals(caller.id())
                ? caller
                : member.withConfirmed(member.email())
                        .withRole(member.role().runsDesk() ? caller.role() : member.role());
    }

    /** Whether the request's emails go to an address that may be a stranger's. */
    public boolean hasUnconfirmedMailbox() {
        return approvals.waitsForAddress(member);
    }

    /** Whether the caller has already made a booking with this idempotency key. */
    public boolean isRepeat(@Nullable String key) {
        return key != null
                && transactions
                        .call(tx -> tx.bookings().find(RequestKeys.bookingId(caller.id(), key)))
                        .isPresent();
    }

    /** Returns use cases whose results can be passed to {@link #view}. */
    public UseCaseFactory useCases() {
        return new UseCaseFactory(new ViewingTransactions(), approvals, clock);
    }

    /** Reads a booking that the caller may see. */
    public BookingView find(UUID id) {
        return view(new ViewingTransactions().call(tx -> Bookings.visible(tx, caller, id)));
    }

    /** Returns the view of a booking that one of this request's {@link #useCases} has returned. */
    public BookingView view(Booking booking) {
        return requireNonNull(views.get(booking.id()), "No use case of this request returned the booking");
    }

    private final class ViewingTransactions implements CallerTransactions {
        @Override
        public UUID callerId() {
            return caller.id();
        }

        @Override
        public void onBooked(BookingView view) {
            views.put(view.booking().id(), view);
        }

        @Override
        public <R> R call(Function<Transaction, R> work) {
            return transactions.call(tx -> {
                R result = work.apply(tx);
                List<Booking> unread = bookingsIn(result)
                        .filter(booking -> !hasViewOf(booking))
                        .toList();
                BookingView.read(tx, unread, clock.instant())
                        .forEach(view -> views.put(view.booking().id(), view));
                return result;
            });
        }
    }

    private boolean hasViewOf(Booking booking) {
        BookingView view = views.get(booking.id());
        return view != null && view.booking().equals(booking);
    }

    private static Stream<Booking> bookingsIn(@Nullable Object result) {
        return switch (result) {
            case Booking booking -> Stream.of(booking);
            case WeeklySeries.BookedSeries series -> series.bookings().stream();
            case Page<?> page -> bookingsIn(page.items());
            case List<?> items -> items.stream().flatMap(BookingRequest::bookingsIn);
            case null, default -> Stream.empty();
        };
    }
}
