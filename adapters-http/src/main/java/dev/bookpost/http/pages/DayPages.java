package dev.bookpost.http.pages;

import static java.util.stream.Collectors.toMap;

import dev.bookpost.application.booking.Agenda;
import dev.bookpost.application.booking.Bookings.Visit;
import dev.bookpost.domain.Page.Request;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingState.Status;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.http.pages.BookingPages.Booked;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        routes.get("/studio/bookings", ctx -> pages.render(
                ctx, "group.jte", group(ctx, new Form(pages.page(ctx), ctx.queryParamMap(), null))));
        routes.post("/studio/bookings", this::cancel);
    }

    /**
     * @param form for a new booking; links to free times fill it in
     * @param hours in which anything is open or booked
     * @param requests that wait for the studio, of any day
     * @param callers whom the form may mean
     */
    record Day(
            Form form, LocalDate date, List<Instant> hours, List<Agenda> agendas, List<Booked> requests,
            List<Member> callers) {

        String startValue(Slot slot) {
            return new LocalTimeField("start", form.page().studio().zone()).write(slot.start());
        }

        /** As the style sheet has it, in steps of five minutes. */
        String height(Instant from, Instant to) {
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
        List<Visit> visits = pages.useCases().bookings()
                .visits(reader, new Filter(null, null, null, day.start(), day.end())).stream()
                .filter(visit -> visit.booking().state().isLive())
                .toList();
        Map<UUID, Resource> resources = Stream.concat(
                        pages.useCases().resources().list(ALL).items().stream(),
                        visits.stream().map(Visit::resource)) // archived ones too
                .collect(toMap(Resource::id, resource -> resource, (one, same) -> one, LinkedHashMap::new));
        List<Agenda> agendas = resources.values().stream()
                .map(resource -> new Agenda(resource.atFrontDesk(), visits.stream()
                        .filter(visit -> visit.resource().id().equals(resource.id()))
                        .toList(), day, page.now()))
                .toList();
        List<Slot> busy = agendas.stream().flatMap(agenda -> agenda.hours().stream()).toList();
        List<Instant> hours = Stream.iterate(day.start(), day.end()::isAfter, hour -> hour.plus(HOUR))
                .dropWhile(hour -> busy.stream().noneMatch(Slot.of(hour, HOUR)::overlaps))
                .takeWhile(hour -> busy.stream().anyMatch(slot -> slot.end().isAfter(hour)))
                .toList();
        List<Booked> requests = booked(form, reader, new Filter(Status.PENDING, null, null, page.now(), null)).stream()
                .filter(booked -> booked.look() == Look.WAITING)
                .toList();
        List<Member> callers = new DeskForm(pages.useCases(), reader, form).suggestions();
        return new Day(form, date, hours, agendas, requests, callers);
    }

    private List<Booked> booked(Form form, Member reader, Filter filter) {
        return pages.useCases().bookings().visits(reader, filter).stream()
                .map(visit -> Booked.of(pages, form, visit, List.of()))
                .toList();
    }

    private void book(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        Member operator = pages.member(form.page());
        try {
            UUID resourceId = ctx.formParamAsClass("resource", UUID.class).get();
            pages.go(ctx, new DeskForm(pages.useCases(), operator, form).book(resourceId));
        } catch (Refusal refusal) {
            pages.render(ctx, "day.jte", day(ctx, form.refused(ctx, refusal)));
        }
    }

    /** @param resource null: all */
    record Group(Form form, Resource resource, Slot span, List<Booked> bookings) {}

    private Group group(Context ctx, Form form) {
        UUID id = ctx.queryParamAsClass("resource", UUID.class).getOrNull();
        Resource resource = id == null ? null : pages.useCases().resources().get(id);
        Instant from = ctx.queryParamAsClass("from", Instant.class).get();
        Instant to = ctx.queryParamAsClass("to", Instant.class)
                .check(end -> Duration.between(from, end).toSeconds() > 0, "fault.end")
                .get();
        List<Booked> bookings = booked(form, pages.member(form.page()), new Filter(null, id, null, from, to));
        return new Group(form, resource, new Slot(from, to), bookings);
    }

    private void cancel(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        Group group = group(ctx, form);
        try {
            int cancelled = pages.useCases().bookings().cancelAll(
                    pages.member(form.page()), group.resource() == null ? null : group.resource().id(), group.span(),
                    form.typed("reason"));
            pages.go(ctx, "/studio/bookings?cancelled=" + cancelled + "&" + ctx.queryString());
        } catch (Refusal refusal) {
            pages.render(ctx, "group.jte", group(ctx, form.refused(ctx, refusal)));
        }
    }
}
