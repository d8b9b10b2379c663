package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.booking.BookingSummaries;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.application.studio.waitlist.Waitlists;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import dev.bookpost.http.server.Limits;
import dev.bookpost.http.studio.pages.Destination;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.ResourceDays;
import dev.bookpost.http.studio.pages.account.SignInPages;
import dev.bookpost.http.studio.pages.account.SignInPages.Arrival;
import dev.bookpost.http.studio.pages.booking.BookingPages.Booked;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.validation.Validator;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** From a chosen time to a booking. The time stands in the address, so that it survives every answer. */
public record ChoicePages(Pages pages, SignInPages signIn, Limits limits) {

    public void addTo(RoutesConfig routes) {
        routes.get("/resources/{id}/book", this::ask);
        routes.post("/resources/{id}/book", this::book);
    }

    /**
     * @param moving the booking that gets this time; null: a new one is made
     * @param held what the member has at this time already
     * @param seatHolder the visitor's booking at the class's old time, if this session holds a seat for it
     * @param waiting the visitor's entry on the waitlist of this time
     */
    public record Choice(
            Form form, Resource resource, Wish wish, Booked moving, Optional<Booking> held, boolean full,
            BookingSummaries summaries, boolean followsRefusedJoin, Optional<Booking> seatHolder, Optional<WaitlistEntry> waiting) {

        public boolean isHeldSeat() {
            return moving != null && seatHolder.isPresent() && moving.isOwn();
        }

        public boolean needsPass() {
            return moving == null && resource.requirements().pass();
        }

        /** The pass that this booking would use. Empty for a visitor who is not signed in. */
        public Optional<Pass> pass() {
            return form.page().member()
                    .filter(member -> needsPass())
                    .flatMap(member -> summaries.usablePass(member, resource, wish.slot()));
        }

        public String teacher() {
            return summaries.teacher(resource, wish.slot());
        }

        /** A booking that its member moves keeps the deadline that it was made with. */
        public Instant freeUntil() {
            return moving == null ? resource.freeCancelUntil(wish.slot()) : moving.policy().freeUntilAt(wish.slot());
        }

        public boolean offersWaitlist() {
            boolean wasTaken = form.refusal() != null && form.refusal().code() == Code.SLOT_TAKEN;
            boolean isBlocked = wasTaken && form.refusal().detail().equals("fault.teacher.busy");
            return (full || wasTaken) && !isBlocked && moving == null && held.isEmpty() && waiting.isEmpty();
        }

        public boolean isLateMove() {
            return moving != null && moving.isLateToMove();
        }

        /** A password reset that starts there comes back to this time. */
        public String signInLink() {
            return form.page().base() + "/sign-in?back=" + Pages.encode(Destination.choice(resource.id(), wish.slot()));
        }

        public Optional<CourseView> course() {
            return moving == null ? CourseView.of(form.page(), resource, wish.slot()) : Optional.empty();
        }

        /** Returns the times to offer in place of a refused one. */
        public List<Slot> alternatives() {
            Set<Instant> own = moving == null
                    ? Set.of()
                    : form.page().useCases().courses().startsNotToOffer(moving.booking(), resource);
            return form.refusal().alternatives().stream().filter(slot -> !own.contains(slot.start())).toList();
        }

        public boolean offersWeekly() {
            return moving == null && form.page().member().isPresent() && !resource.isCourse()
                    && new ResourceDays(form.page(), resource).weeksFrom(wish.slot(), 2) > 1;
        }

        public String weeklyLink() {
            return form.page().base() + SeriesPage.path(resource.id(), wish.slot());
        }
    }

    private void ask(Context ctx) {
        Choice choice = choice(ctx, Form.of(pages.page(ctx), ctx));
        if (!leadsToHeldSeat(ctx, choice)) {
            Booked.change(pages, ctx, choice.moving(), "book.jte", choice);
        }
    }

    /** Someone whose seat is held here is asked to move her booking, in place of making a second one. */
    private boolean leadsToHeldSeat(Context ctx, Choice choice) {
        Optional<Booking> holder = choice.seatHolder().filter(booking -> choice.moving() == null);
        holder.ifPresent(booking -> pages.go(ctx, Destination.move(booking, choice.wish().slot())));
        return holder.isPresent();
    }

    private Choice choice(Context ctx, Form form) {
        Instant start = chosen(ctx, "start", Instant.class).get();
        int minutes = chosen(ctx, "minutes", Integer.class).check(Form::isLength, "fault.minutes").get();
        Resource resource = pages.useCases().resources().get(ResourcePages.id(ctx));
        Wish wish = new Wish(
                resource.id(), form.page().member().map(Member::id).orElse(null),
                resource.rules().slotAt(start, minutes), form.typed("note"), form.key(), true);
        Booked moving = Booked.moving(pages, form, ctx);
        Optional<Booking> held = form.page().member()
                .flatMap(member -> moving == null
                        ? pages.useCases().bookings().atSameTime(member, wish)
                        : pages.useCases().bookings().atSameTime(member, moving.booking(), wish.slot()));
        boolean willBeShown = form.fields().isEmpty() || form.refusal() != null;
        Slot needed = resource.rules().withBreak(wish.slot());
        Occupancy occupancy = willBeShown || moving == null && resource.isClass()
                ? pages.useCases().resources().occupancy(resource.id(), needed)
                : new Occupancy(resource, List.of());
        boolean full = willBeShown && !occupancy.fits(wish.slot());
        Optional<Booking> seatHolder = form.page().member()
                .map(member -> pages.useCases().ownHeldSeats().in(occupancy, member.id()).get(start));
        boolean followsRefusedJoin = form.fields().isEmpty() && ctx.queryParam(Destination.NOT_JOINED) != null;
        Optional<WaitlistEntry> waiting = form.page().member()
                .filter(member -> full && moving == null)
                .flatMap(member -> pages.useCases().waitlists().entryOf(member, resource.id(), wish.slot()));
        return new Choice(
                form, resource, wish, moving, held, full, BookingPages.summariesOf(pages), followsRefusedJoin, seatHolder, waiting);
    }

    /** The buttons for other times are part of a form. */
    private static <T> Validator<T> chosen(Context ctx, String name, Class<T> type) {
        return ctx.formParam(name) == null ? ctx.queryParamAsClass(name, type) : ctx.formParamAsClass(name, type);
    }

    private void book(Context ctx) {
        if (ctx.formParam("other") != null) { // somebody else wants to book
            pages.signOut(ctx);
            ask(ctx);
            return;
        }
        Form form = Form.of(pages.page(ctx), ctx);
        Member needsWelcome = null;
        try {
            boolean isKnown = form.page().member().isPresent() || ctx.queryParam("move") != null;
            if (!isKnown && !form.fields().containsKey("email")) { // this form was made for someone who was signed in
                throw Refusal.because(Code.UNAUTHENTICATED, Form.SIGNED_OUT);
            }
            boolean needsConfirmation = pages.useCases().approvals().confirmedEmailOnly();
            Arrival arrival = isKnown
                    ? new Arrival(pages.member(form.page()), false)
                    : signIn.enter(ctx, form, needsConfirmation ? pages.useCases().newcomers().postponedWelcome() : null);
            Member member = arrival.member();
            needsWelcome = arrival.signedUp() && needsConfirmation ? member : null;
            form = new Form(form.page().with(member), form.fields(), null);
            Choice choice = choice(ctx, form);
            if (form.has(CourseOffer.FIELD) && choice.moving() == null) {
                limits.countBooking(ctx, member, false);
                Supplier<String> booking = () -> CourseOffer.book(choice.form(), member, choice.wish());
                boolean sendsLink = pages.useCases().approvals().waitsForAddress(member)
                        && pages.useCases().bookings().upcoming(member).isEmpty();
                pages.go(ctx, sendsLink ? limits.countMail(ctx, mailbox(member), booking) : booking.get());
                return;
            }
            if (leadsToHeldSeat(ctx, choice)) {
                return;
            }
            if (choice.held().isPresent() && form.typed("again").isEmpty()) {
                pages.render(ctx.status(409), "book.jte", choice);
                return;
            }
            boolean unconfirmed = pages.useCases().approvals().waitsForAddress(member);
            limits.countBooking(ctx, member, false);
            if (form.has("waitlist")) {
                Wish wish = choice.wish();
                Waitlists waitlists = pages.useCases().waitlists();
                if (unconfirmed && !member.role().runsDesk()) {
                    limits.countMail(ctx, mailbox(member), () -> {
                        waitlists.joinOnceConfirmed(member, wish.resourceId(), wish.slot(), wish.note());
                        return null;
                    });
                    needsWelcome = member;
                } else {
                    waitlists.join(member, member.id(), wish.resourceId(), wish.slot(), wish.note());
                }
                pages.go(ctx, unconfirmed ? "/bookings" : "/bookings?done=waiting");
                return;
            }
            Supplier<Booking> change = () -> choice.moving() == null
                    ? pages.useCases().bookings().book(member, choice.wish())
                    : pages.useCases().bookings().reschedule(
                            member, choice.moving().booking().id(), choice.wish().slot(),
                            BookedTime.of(choice.moving()).moveTo(choice.wish().slot(), new ConsentFields(choice.form()).read())).booking();
            boolean usesMailbox = unconfirmed && !pages.useCases().request(member).isRepeat(choice.wish().requestKey());
            pages.go(ctx, usesMailbox ? limits.countMail(ctx, mailbox(member), change) : change.get());
        } catch (Refusal refusal) {
            Choice choice = choice(ctx, form.refused(ctx, refusal));
            boolean aboutTime = refusal.code() == Code.SLOT_TAKEN || !refusal.alternatives().isEmpty();
            Booked.change(pages, ctx, choice.moving(), aboutTime ? "taken.jte" : "book.jte", choice);
        } finally {
            if (needsWelcome != null) {
                pages.useCases().newcomers().sendWelcomeUnlessHeld(needsWelcome);
            }
        }
    }

    private String mailbox(Member unconfirmed) {
        return pages.useCases().newcomers().addressToConfirm(unconfirmed).value();
    }
}
