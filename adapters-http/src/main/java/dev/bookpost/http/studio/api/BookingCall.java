package dev.bookpost.http.studio.api;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.BookingRequest;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.domain.studio.booking.Created;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.studio.api.BookingApi.BookingJson;
import io.javalin.http.Context;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the routes that answer with bookings have in common. */
@NullMarked
record BookingCall(Context ctx, UseCases useCases, BookingRequest request) {
    /** Authenticates the caller. */
    static BookingCall of(Context ctx, UseCases useCases) {
        Member caller = new Request(ctx).member(useCases);
        return new BookingCall(ctx, useCases, useCases.request(caller));
    }

    /** Acts as this member if the body had {@code memberAsked}. */
    BookingCall asMemberIf(boolean memberAsked, @Nullable UUID memberId, BookingWindow window) {
        return memberAsked ? new BookingCall(ctx, useCases, request.askedBy(memberId, window)) : this;
    }

    /** Acts as the member who has the booking in the path if the body had {@code memberAsked}. */
    BookingCall asBookingMemberIf(boolean memberAsked, BookingWindow window) {
        return memberAsked ? new BookingCall(ctx, useCases, request.askedByMemberOf(Request.id(ctx), window)) : this;
    }

    Member actor() {
        return request.actor();
    }

    /**
     * Runs a change within the actor's rate limits.
     *
     * @param changesNothing whether the request repeats an earlier one, and so sends no email
     */
    <T> T withinLimits(Limits limits, BooleanSupplier changesNothing, Supplier<T> change) {
        limits.countBooking(ctx, actor(), false);
        return request.hasUnconfirmedMailbox() && !changesNothing.getAsBoolean()
                ? limits.countMail(
                        ctx, useCases.newcomers().addressToConfirm(actor()).value(), change)
                : change.get();
    }

    /** Runs a use case as the actor, and answers with the booking that it returns. */
    void runAndAnswer(Function<Member, BookingView> action) {
        answerWith(action.apply(actor()));
    }

    void answerWith(BookingView view) {
        ctx.header("ETag", BookingRevisions.etag(view.booking().revision())).json(BookingJson.of(view));
    }

    void answerCreated(Created<BookingView> result) {
        ctx.status(201)
                .header("Location", "bookings/" + result.value().booking().id());
        answerWith(new Request(ctx).markIfReplay(result));
    }
}
