package dev.bookpost.application.studio.booking;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One API request about bookings: who sent it, and whom it acts as. For example:
 *
 * <pre>{@code
 * BookingRequest request = useCases.request(desk).askedBy(annId, window);
 * bookings.book(request.callerId(), request.actor(), wish, options);
 * }</pre>
 */
@NullMarked
public final class BookingRequest {
    private final Transactions transactions;
    private final Approvals approvals;
    private final Clock clock;
    private final Member caller;
    private final Member member;

    public BookingRequest(Transactions transactions, Approvals approvals, Clock clock, Member caller, Member member) {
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
                        .call(tx -> tx.members().findUnlessErased(memberId))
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

    /** Returns the id of the account that sent the request. If staff act for a member, this is the staff account's id. */
    public UUID callerId() {
        return caller.id();
    }

    /** Reads a booking that the caller may see. */
    public BookingView find(UUID id) {
        return transactions
                .call(tx -> BookingView.read(tx, List.of(Bookings.visible(tx, caller, id)), clock.instant()))
                .getFirst();
    }
}
