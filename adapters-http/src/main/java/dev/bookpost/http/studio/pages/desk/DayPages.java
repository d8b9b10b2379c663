package dev.bookpost.http.studio.pages.desk;

import static java.util.stream.Collectors.toMap;

import dev.bookpost.application.studio.desk.Agenda;
import dev.bookpost.application.studio.waitlist.Waitlists.WaitingMember;
import dev.bookpost.domain.Page.Request;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.LocalTimeField;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The studio's day, who is behind a part of it, and booking for people who telephone. */
public record DayPages(Pages pages) {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Request ALL = new Request(null, 500);

    public void addTo(RoutesConfig routes) {
        routes.get("/studio/day", ctx -> pages.render(
                ctx, "day.jte", day(ctx, new Form(pages.page(ctx), ctx.queryParamMap(), null))));
        routes.post("/studio/day", this::book);
        new ClassListPage(pages).addTo(routes);
    }

    /**
     * @param desk for a new booking; links to free times fill it in
     * @param hours in which anything but a class is open or booked
     * @param requests that wait for the studio, of any day
     * @param waiting the waitlists of this day
     */
    public record Day(
            DeskForm desk, LocalDate date, List<Instant> hours, List<Agenda> agendas, List<DayClass> classes,
            OpenRequests requests,
            List<WaitingMember> waiting, List<Member> callers, Optional<Member> chosen, Optional<Member> withoutPass) {
        public Form form() {
            return desk.form();
        }

        /** Classes are listed by time, so only the other resources have a column. */
        public List<Agenda> columns() {
            return agendas.stream().filter(agenda -> !agenda.resource().isClass() && !agenda.hours().isEmpty()).toList();
        }

        public DayCell cell(Agenda agenda, Agenda.Piece piece) {
            return new DayCell(form().page(), agenda, piece, waiting);
        }

        /** Whether the form came back only to ask who should join the waitlist. */
        public boolean isJoiningWaitlist() {
            return form().has("waitlist") && !form().faults().isEmpty();
        }

        public boolean offersWaitlist() {
            return form().refusal() != null && form().refusal().code() == Refusal.Code.SLOT_TAKEN;
        }

        public String startValue(Slot slot) {
            return new LocalTimeField("start", form().page().studio().zone()).write(slot.start());
        }

        /** As the style sheet has it, in steps of five minutes. */
        public String height(Instant from, Instant to) {
            long minutes = 5 * (Math.round(to.getEpochSecond() / 300.0) - Math.round(from.getEpochSecond() / 300.0));
            return "h" + minutes / 60 + " m" + minutes % 60;
        }
    }

    private Day day(Context ctx, Form form) {
        Page page = form.page();
        Member reader = pages.member(page);
        ZoneId zone = page.studio().zone();
        LocalDate date = ctx.queryParamAsClass("day", LocalDate.class)
                .getOrDefault(LocalDate.ofInstant(page.now(), zone));
        Slot day = new Slot(date.atStartOfDay(zone).toInstant(), date.plusDays(1).atStartOfDay(zone).toInstant());
        Filter wholeDay = new Filter(null, null, null, day.start(), day.end());
        List<Visit> visits = pages.useCases().bookings().visits(reader, wholeDay).stream()
                .filter(visit -> visit.booking().state().isLive())
                .toList();
        Map<UUID, Resource> resources = Stream.concat(
                        pages.useCases().resources().list(ALL).items().stream(),
                        visits.stream().map(Visit::resource)) // archived ones too
                .collect(toMap(Resource::id, resource -> resource, (one, same) -> one, LinkedHashMap::new));
        SharedSchedule shared = pages.useCases().timetable().sharedSchedule(day);
        List<Agenda> agendas = resources.values().stream()
                .map(resource -> new Agenda(resource.atFrontDesk(), visits.stream()
                        .filter(visit -> visit.resource().id().equals(resource.id()))
                        .toList(), day, page.now(), shared))
                .toList();
        List<Slot> busy = agendas.stream()
                .filter(agenda -> !agenda.resource().isClass())
                .flatMap(agenda -> agenda.hours().stream())
                .toList();
        List<Instant> hours = Stream.iterate(day.start(), day.end()::isAfter, hour -> hour.plus(HOUR))
                .dropWhile(hour -> busy.stream().noneMatch(Slot.of(hour, HOUR)::overlaps))
                .takeWhile(hour -> busy.stream().anyMatch(slot -> slot.end().isAfter(hour)))
                .toList();
        OpenRequests requests = OpenRequests.read(pages, form);
        DeskForm desk = new DeskForm(pages.useCases(), reader, form);
        List<WaitingMember> waiting = pages.useCases().waitlists().list(reader, wholeDay);
        List<DayClass> classes =
                DayClass.list(page, pages.useCases().timetable().withCancelled(date, 1), visits, waiting);
        return new Day(desk, date, hours, agendas, classes, requests, waiting, desk.suggestions(), desk.chosen(), desk.withoutPass());
    }

    private void book(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        Member operator = pages.member(form.page());
        try {
            UUID resourceId = ctx.formParamAsClass("resource", UUID.class).get();
            pages.go(ctx, new DeskForm(pages.useCases(), operator, form)
                    .submit(resourceId, booking -> "/bookings/" + booking.id()));
        } catch (Refusal refusal) {
            pages.render(ctx, "day.jte", day(ctx, form.refused(ctx, refusal)));
        }
    }
}
