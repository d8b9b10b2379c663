package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.BookingSummaries;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.console.Deliveries;
import dev.bookpost.application.studio.resource.Resources.Offer;
import dev.bookpost.application.studio.waitlist.Waitlists;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.changepolicy.CalledOff;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.ClassListLink;
import dev.bookpost.http.studio.pages.Destination;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Look;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.PassRow;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** What members have booked, where its mails are, and what they can still change. */
public record BookingPages(Pages pages) {

    private static final int PAST_SHOWN = 10;
    private static final int MAX_PAST_SHOWN = 1_000;

    public void addTo(RoutesConfig routes) {
        routes.get("/bookings", this::list);
        routes.get("/bookings/{id}", ctx ->
                pages.render(ctx, "booking.jte", booked(ctx, Form.ofQuery(pages.page(ctx), ctx))));
        routes.get("/bookings/{id}/calendar.ics", this::calendar);
        routes.get("/bookings/{id}/cancel", ctx -> {
            Booked booked = booked(ctx, Form.ofQuery(pages.page(ctx), ctx));
            Booked.change(pages, ctx, booked, "cancel.jte", booked);
        });
        routes.post("/bookings/{id}/cancel", ctx -> changeAndGo(ctx, "cancel.jte", (form, id) -> cancel(ctx, form, id)));
        routes.post("/bookings", this::leaveWaitlist);
        routes.post("/bookings/{id}", this::acceptOrMark);
        routes.post("/bookings/{id}/resend", this::emailDetails);
        routes.get("/bookings/{id}/resend", ctx -> pages.go(ctx, "/bookings/" + ResourcePages.id(ctx)));
        routes.post("/bookings/{id}/decide", this::decide);
        routes.get("/bookings/{id}/decide", ctx -> pages.go(ctx, "/bookings/" + ctx.pathParam("id")));
    }

    /**
     * @param form of those who change it
     * @param unproved the member cannot move it
     * @param mails none in lists
     */
    public record Booked(
            Form form, Booking booking, Resource resource, Member member, boolean unproved, Look look,
            List<Deliveries.Entry> mails, BookingSummaries summaries) {

        public static Booked of(Pages pages, Form form, Visit visit, List<Deliveries.Entry> mails) {
            boolean unproved = pages.useCases().approvals().waitsForAddress(visit.member());
            Booking booking = visit.booking();
            Look look = Look.of(
                    booking, visit.resource(), form.page().now(), () -> unproved && !summariesOf(pages).isVouchedFor(booking));
            return new Booked(
                    form, booking, visit.resource(), visit.member(), unproved, look, mails, summariesOf(pages));
        }

        /** For a request that staff can answer, which needs no query to tell its look. */
        public static Booked ofRequest(Pages pages, Form form, Visit visit) {
            return new Booked(
                    form, visit.booking(), visit.resource(), visit.member(), pages.useCases().approvals().waitsForAddress(visit.member()),
                    Look.of(visit.booking(), form.page().now(), false), List.of(), summariesOf(pages));
        }

        /** @return null: this request moves no booking */
        static Booked moving(Pages pages, Form form, Context ctx) {
            UUID id = ctx.queryParamAsClass("move", UUID.class).getOrNull();
            return id == null ? null
                    : of(pages, form, pages.useCases().bookings().visit(pages.member(form.page()), id), List.of());
        }

        /** Shows a page that changes a booking; null: a new one. Who comes back to it too late sees the booking. */
        static void change(Pages pages, Context ctx, Booked booked, String template, Record model) {
            if (booked == null || booked.canBeChanged()) {
                pages.render(ctx, template, model);
            } else {
                pages.go(ctx, "/bookings/" + booked.booking.id());
            }
        }

        public Page page() {
            return isOwn() ? form.page() : form.page().ofStudio();
        }

        /** To whom the page speaks: staff see the bookings of members. */
        public boolean isOwn() {
            return form.page().member().orElseThrow().id().equals(member.id());
        }

        public Times times() {
            return page().times(resource.rules().zone());
        }

        public boolean isAhead() {
            return booking.isAhead(form.page().now());
        }

        /** Names what happened when it was created. A request or an offer that came to nothing was never booked. */
        public String creationText(BookingTerms terms) {
            boolean isOffer = booking.details().offered()
                    || terms.has(BookingTerms.Mark.OFFER_EXPIRED) || terms.has(BookingTerms.Mark.OFFER_DECLINED);
            boolean isRequest = booking.state().holdUntil() != null || booking.state().failure() != null;
            return page().text(isOffer ? "booking.offered" : isRequest ? "booking.asked" : "booking.made");
        }

        public boolean canBeChanged() {
            return isAhead()
                    && (page().runsDesk() || isOwn() && booking.slot().start().isAfter(form.page().now())
                            && !ChangePolicy.isAttended(booking));
        }

        /** Staff who want to change the booking of someone who is present clear the attendance first. */
        public boolean offersChanges() {
            return canBeChanged() && !ChangePolicy.isAttended(booking);
        }

        /** Returns nothing unless the booking takes place, and is for a date of a course. */
        public Optional<CourseView> course() {
            return booking.state().isLive() ? CourseView.of(page(), resource, booking.slot()) : Optional.empty();
        }

        /** Returns the label of the choice to cancel the later dates too, or an empty string if there is none. */
        public String followingText() {
            if (booking.isRunning(page().now())) {
                return "";
            }
            return OwnCourseView.of(this)
                    .map(course -> course.later().isEmpty() ? "" : course.laterText())
                    .orElseGet(() -> booking.details().seriesId() == null ? "" : page().text("series.cancel"));
        }

        /** Returns the sessions that hold a seat for the visitor's own booking. It reads the database if the class has moved. */
        public List<Slot> heldSeats() {
            return isOwn() ? page().useCases().ownHeldSeats().sessionsFor(new Visit(booking, resource, member)) : List.of();
        }

        /** Returns where to book this time again, if the request expired before it started. */
        public Optional<String> retryLink() {
            boolean expired = booking.state().failure() == BookingState.Failure.HOLD_EXPIRED;
            return expired && booking.slot().start().isAfter(form.page().now())
                    ? Optional.of(page().base() + Destination.choice(resource.id(), booking.slot()))
                    : Optional.empty();
        }

        public boolean canBeMoved() {
            return !booking.details().offered() && (page().runsDesk() || !unproved);
        }

        /** Tells staff who has to answer a pending booking, and by when. */
        public String deadlineText() {
            String until = times().moment(booking.state().holdUntil(), page().now());
            return page().text(look == Look.OFFERED ? "waitlist.offer.until" : "schedule.answer", until);
        }

        boolean isLate() {
            return policy().isLate(page().now());
        }

        /** Reads the database, as do {@link #summary} and {@link #seriesText}. */
        public ChangePolicy policy() {
            return summaries.policy(booking, resource);
        }

        public BookingSummaries.Summary summary() {
            return summaries.of(booking, resource, page().texts());
        }

        /** Says which dates of a series are decided together with this one, or nothing. */
        public String seriesText() {
            return summaries.request(booking, resource, page().texts());
        }

        /** Names the state, with the closure's reason if the time is closed. */
        public String stateText() {
            return page().join(page().text("look." + look), look == Look.CLOSED ? page().closureReason(resource, booking.slot()) : "");
        }

        /** Says what has happened and who did it, to the member or to staff. */
        public String statusText(BookingTerms terms) {
            BookingState state = booking.state();
            if (isOwn() && look == Look.PAST && CalledOff.of(booking, resource, page().now()).isPresent()) {
                boolean wasClosed = booking.details().waived() && resource.rules().isClosed(booking.slot());
                return page().text(wasClosed ? "booking.PAST.CLOSED" : "booking.PAST.DROPPED");
            }
            if (booking.wasCancelledAfterwards()) {
                return page().text(isOwn() ? "booking.PAST.DROPPED" : "booking.staff.CANCELLED.AFTERWARDS");
            }
            Object cause = terms.has(BookingTerms.Mark.OFFER_DECLINED) ? "DECLINED"
                    : terms.has(BookingTerms.Mark.CANCELLED_BY_DESK) ? "DESK"
                    : terms.has(BookingTerms.Mark.OFFER_EXPIRED) ? "OFFER"
                    : state.failure() != null ? state.failure() : state.cancelledBy();
            String key = look + (cause == null ? "" : "." + cause);
            if (isOwn()) {
                return page().text(
                        "booking." + key,
                        state.holdUntil() == null ? "" : times().moment(state.holdUntil(), page().now()));
            }
            if (look == Look.WAITING || look == Look.OFFERED) {
                return deadlineText();
            }
            return page().texts().has("booking.staff." + key) ? page().text("booking.staff." + key) : "";
        }

        /** Whether staff can cancel at the member's request. */
        public boolean canBeCancelledForMember() {
            return !isOwn() && !ChangePolicy.isAttended(booking);
        }

        /** Returns the attendance and late changes in words, or an empty string. */
        public String attendanceText() {
            return booking.details().describe(page().texts());
        }

        /** Whether a move that the member wants is late. Staff have no deadline for their own bookings. */
        public boolean isLateToMove() {
            return !(isOwn() && page().runsDesk()) && isLate();
        }

        /** Staff skip the confirmation page, which only has warnings for members. */
        public boolean movesDirectly() {
            return page().runsDesk();
        }

        public LocalDate day() {
            return LocalDate.ofInstant(booking.slot().start(), resource.rules().zone());
        }

        public String classLink() {
            return page().base() + ClassListLink.path(resource.id(), booking.slot());
        }

        public boolean canChangeEnd() {
            return page().runsDesk() && booking.isRunning(page().now());
        }

        /** Returns the sequence number of the latest email that the page lists. */
        public long latestEmail() {
            return mails.stream().mapToLong(entry -> entry.mail().seq()).max().orElse(0);
        }

        /** By who looks at it. */
        public boolean canBeApproved() {
            return (look == Look.WAITING || look == Look.OFFERED && !isOwn()) && page().runsDesk();
        }
    }

    static BookingSummaries summariesOf(Pages pages) {
        return pages.useCases().summaries();
    }

    private Booked booked(Context ctx) {
        return booked(ctx, Form.of(pages.page(ctx), ctx));
    }

    private Booked booked(Context ctx, Form form) {
        Member member = pages.member(form.page());
        Visit visit = pages.useCases().bookings().visit(member, ResourcePages.id(ctx));
        List<TrackedMail> mails = pages.useCases().bookings().mails(member, visit.booking().id()).stream()
                .filter(mail -> mail.state() != MailState.WITHDRAWN)
                .toList();
        return Booked.of(pages, form, visit, pages.useCases().mails().deliveries().of(mails));
    }

    /** @param next what can be had first, for those who have nothing yet */
    public record MyBookings(
            Page page, List<Booked> ahead, List<Booked> past, int pastInAll, Optional<Offer> next,
            List<Waitlists.WaitingMember> waiting, List<PassRow> passes, Form query) {

        /** The link to the longer list, or the reason why that list is incomplete. */
        public String moreText() {
            return pastInAll <= MAX_PAST_SHOWN ? page.text("bookings.all", pastInAll)
                    : page.text(showsMost() ? "bookings.latest" : "bookings.more", MAX_PAST_SHOWN, pastInAll);
        }

        public boolean showsMost() {
            return past.size() == MAX_PAST_SHOWN;
        }
    }

    private void list(Context ctx) {
        Page page = pages.page(ctx);
        Function<List<Visit>, List<Booked>> toRows = visits -> visits.stream()
                .map(visit -> Booked.of(pages, Form.of(page, ctx), visit, List.of()))
                .toList();
        List<Visit> ahead = pages.useCases().bookings().upcoming(pages.member(page));
        Bookings.PastVisits past = pages.useCases().bookings()
                .past(pages.member(page), ctx.queryParam("past") == null ? PAST_SHOWN : MAX_PAST_SHOWN);
        boolean hasAny = !ahead.isEmpty() || past.total() > 0;
        Optional<Offer> next = hasAny ? Optional.empty() : pages.useCases().resources().offers().stream()
                .filter(offer -> offer.next().isPresent())
                .min(Comparator.comparing(offer -> offer.next().get().slot().start()));
        Member member = pages.member(page);
        BookingRepository.Filter own = new BookingRepository.Filter(null, null, member.id(), null, null);
        pages.render(ctx, "bookings.jte", new MyBookings(
                page, toRows.apply(ahead), toRows.apply(past.latest()), past.total(), next,
                pages.useCases().waitlists().list(member, own), PassRow.of(pages, page, member),
                new Form(page, ctx.queryParamMap(), null)));
    }

    private void calendar(Context ctx) {
        Booked booked = booked(ctx);
        Booking booking = booked.booking();
        ctx.contentType("text/calendar; charset=utf-8");
        ctx.header("Content-Disposition", "attachment; filename=\"booking.ics\"");
        Stream<Booking> others = OwnCourseView.of(booked).stream()
                .flatMap(view -> view.course().bookings().stream().filter(view::isOther))
                .filter(date -> !booked.resource().isCalledOff(date.slot()));
        ctx.result(CalendarEntry.file(Stream.concat(Stream.of(booking), others)
                .map(date -> BookingFacts.calendarEntry(
                        date, booked.resource(), booked.page().texts().locale(), pages.settings().publicUrl()))
                .toList()));
    }

    /** Returns the page to go to. A booking's own page would speak of only one of several cancelled dates. */
    private String cancel(Context ctx, Form form, UUID id) {
        Member actor = pages.member(form.page());
        ChangeConsent consent = new ConsentFields(form).read();
        String reason = ctx.formParam("reason");
        String next = pageAfter(ctx, "");
        Visit visit = pages.useCases().bookings().visit(actor, id);
        if (ctx.formParam("following") != null) {
            int dates = pages.useCases().series().cancelFrom(actor, id, reason, consent,
                    (locked, course) -> new BookedTime(form, locked, visit.resource()).requireSeenWith(course)).size();
            if (dates > 1) {
                UUID memberId = visit.member().id();
                return (memberId.equals(actor.id()) ? "/bookings" : "/studio/members/" + memberId) + "?done=datesCancelled&count=" + dates;
            }
        } else {
            Integer revision = new BookedTime(form, visit.booking(), visit.resource()).requireSeen();
            pages.useCases().bookings().cancel(actor, id, reason, revision, consent);
        }
        return next;
    }

    private void leaveWaitlist(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        pages.useCases().waitlists().leave(pages.member(form.page()), form.id("entry"));
        pages.go(ctx, "/bookings?done=left");
    }

    private void acceptOrMark(Context ctx) {
        change(ctx, "booking.jte", "", (form, id) -> {
            if (ctx.formParam("accept") != null) {
                pages.useCases().waitlists().accept(pages.member(form.page()), id);
            } else {
                AttendanceForm.submit(pages, form, id);
            }
        });
    }

    private void emailDetails(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        Member actor = pages.member(form.page());
        Access.toRunDesk(actor);
        Long seenUpTo = ctx.formParamAsClass("seenUpTo", Long.class).getOrNull();
        try {
            boolean isSent = pages.useCases().currentDetails().send(actor, ResourcePages.id(ctx), seenUpTo);
            pages.go(ctx, "/bookings/" + ResourcePages.id(ctx) + (isSent ? "?done=emailed" : "?alreadyEmailed=1"));
        } catch (Refusal refusal) {
            pages.render(ctx, "booking.jte", booked(ctx, form.refused(ctx, refusal)));
        }
    }

    private void decide(Context ctx) {
        Integer seen = ctx.formParamAsClass("revision", Integer.class).getOrNull();
        boolean approves = ctx.formParam("approve") != null;
        change(ctx, "booking.jte", approves ? "&done=approved" : "&done=rejected", (form, id) -> {
            Member operator = pages.member(form.page());
            if (approves) {
                pages.useCases().approvals().approve(operator, id, seen);
            } else {
                pages.useCases().approvals().reject(operator, id, seen, ctx.formParam("reason"));
            }
        });
    }

    /**
     * Leads back to the studio's day, if that is where the button was.
     *
     * @param template gives the form back
     * @param done the part of the query that has Day say what happened, which a booking's own page shows anyway
     */
    private void change(Context ctx, String template, String done, BiConsumer<Form, UUID> change) {
        String next = pageAfter(ctx, done);
        changeAndGo(ctx, template, (form, id) -> {
            change.accept(form, id);
            return next;
        });
    }

    private static String pageAfter(Context ctx, String done) {
        LocalDate day = ctx.queryParamAsClass("day", LocalDate.class).getOrNull();
        return day == null ? "/bookings/" + ctx.pathParam("id") : "/studio/day?day=" + day + done;
    }

    private void changeAndGo(Context ctx, String template, BiFunction<Form, UUID, String> change) {
        Form form = Form.of(pages.page(ctx), ctx);
        try {
            pages.go(ctx, change.apply(form, ResourcePages.id(ctx)));
        } catch (Refusal refusal) {
            Booked booked = booked(ctx, form.refused(ctx, refusal));
            pages.render(ctx, booked.canBeChanged() ? template : "booking.jte", booked);
        }
    }
}
