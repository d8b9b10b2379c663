package dev.bookpost.http.studio.pages.booking;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.bookpost.application.studio.availability.NextTime;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Occupancy.FreeSlot;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.ResourceDays;
import dev.bookpost.http.studio.pages.booking.BookingPages.Booked;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** What can be booked, and when. */
public record ResourcePages(Pages pages) {

    public void addTo(RoutesConfig routes) {
        routes.get("/", this::home);
        routes.get("/resources/{id}", this::resource);
    }

    /** One resource on the home page. */
    public record Row(Resource resource, NextTime next) {}

    /** @param ahead the next booking of the member who looks at it */
    public record Home(Page page, Optional<Booked> ahead, Map<String, List<Row>> sections, boolean needsSetup) {

        public boolean hasClasses() {
            return sections.values().stream().flatMap(List::stream).anyMatch(row -> row.resource().isClass());
        }
    }

    private void home(Context ctx) {
        Page page = pages.page(ctx);
        Map<String, List<Row>> sections = pages.useCases().resources().nextTimes().entrySet().stream()
                .map(next -> new Row(next.getKey(), next.getValue()))
                .collect(groupingBy(row -> page.text(row.resource().section()), LinkedHashMap::new, toList()));
        Optional<Booked> ahead = page.member().stream()
                .flatMap(member -> pages.useCases().bookings().upcoming(member).stream())
                .findFirst()
                .map(visit -> Booked.of(pages, Form.of(page, ctx), visit, List.of()));
        boolean needsSetup = sections.isEmpty() && pages.useCases().firstRun().isNeeded();
        pages.render(ctx, "home.jte", new Home(page, ahead, sections, needsSetup));
    }

    public enum PartOfDay {
        MORNING, AFTERNOON, EVENING;

        static PartOfDay of(int hour) {
            return hour < 12 ? MORNING : hour < 18 ? AFTERNOON : EVENING;
        }
    }

    /**
     * @param moving the booking that gets a new time; null: a new one is made
     * @param shown the one day that fits on a phone
     * @param direct choosing a time moves the booking without a confirmation page
     * @param held the starts of the sessions that hold a seat for the visitor
     * @param own the times that are left out because the member who reschedules has them
     */
    public record Week(
            Page page, Resource resource, Booked moving, int minutes, LocalDate first, LocalDate shown,
            List<FreeSlot> free, boolean direct, Set<Instant> held, Set<Instant> own) {

        /** Address of a week, of which another length or day can be asked for. */
        public String link(int length, LocalDate week) {
            return "?minutes=" + length + "&week=" + week + (moving == null ? "" : "&move=" + moving.booking().id())
                    + (direct ? "&direct=1" : "");
        }

        public boolean isHeld(FreeSlot time) {
            return held.contains(time.slot().start());
        }

        public String seats(FreeSlot time) {
            if (isHeld(time)) {
                return page.text("move.held");
            }
            return time.places() > 0 ? page.text("seats.left", time.places()) : page.text("full");
        }

        public ZoneId zone() {
            return resource.rules().zone();
        }

        /** Why nothing is free on this day. */
        public String reason(LocalDate day) {
            if (!resource.ownRules().days().includes(day)) {
                return page.text("resource.noSession");
            }
            if (own.stream().anyMatch(start -> LocalDate.ofInstant(start, zone()).equals(day))
                    && resource.scheduledOn(day).stream().anyMatch(session -> own.contains(session.start()))) {
                return page.text(moving.isOwn() ? "course.OWN" : "resource.own.member");
            }
            return switch (resource.rules().whyNothingIsFree(day, minutes, page.now())) {
                case FULL -> page.text("full");
                case CLOSED -> page.join(
                        page.text("resource.closed"), page.closureReason(resource, day, minutes));
                case TOO_LATE -> page.text("resource.over");
                case NOT_OPEN_YET -> new ResourceDays(page, resource).notOpenYet(day);
            };
        }

        public List<FreeSlot> free(LocalDate day) {
            return free.stream()
                    .filter(slot -> LocalDate.ofInstant(slot.slot().start(), zone()).equals(day))
                    .toList();
        }

        public List<FreeSlot> free(LocalDate day, PartOfDay part) {
            return free(day).stream()
                    .filter(slot -> PartOfDay.of(slot.slot().start().atZone(zone()).getHour()) == part)
                    .toList();
        }
    }

    private void resource(Context ctx) {
        Form form = Form.of(pages.page(ctx), ctx);
        Booked moving = Booked.moving(pages, form, ctx);
        Page page = moving == null ? form.page() : moving.page();
        Resource known = pages.useCases().resources().get(id(ctx));
        Resource resource = page.member().map(known::openTo).orElse(known);
        LocalDate today = LocalDate.ofInstant(page.now(), resource.rules().zone());
        LocalDate day = ctx.queryParamAsClass("day", LocalDate.class).getOrNull();
        DayRange days = resource.ownRules().days();
        LocalDate wanted = days.startingFrom(day == null ? today : day);
        LocalDate first = ctx.queryParamAsClass("week", LocalDate.class)
                .getOrDefault(today.plusWeeks(ChronoUnit.WEEKS.between(today, wanted)));
        int minutes = ctx.queryParamAsClass("minutes", Integer.class).check(Form::isLength, "fault.minutes")
                .getOrDefault(moving == null
                        ? resource.rules().shortestLength()
                        : resource.rules().nearestLength(moving.booking().slot().length()));
        boolean showsFull = resource.capacity() > 1 && moving == null;
        LocalDate end = first.plusDays(7);
        Occupancy occupancy = pages.useCases().resources().occupancyOn(resource, first, end);
        Set<Instant> own = moving == null ? Set.of() : ownStarts(moving.booking(), resource, minutes);
        List<FreeSlot> times = showsFull
                ? occupancy.timesOn(first, end, minutes, page.now())
                : occupancy.without(moving == null ? null : moving.booking().id()).freeOn(first, end, minutes, page.now());
        List<FreeSlot> free = times.stream().filter(time -> !own.contains(time.slot().start())).toList();
        Set<Instant> held = page.member()
                .filter(member -> moving == null)
                .map(member -> pages.useCases().ownHeldSeats().in(occupancy, member.id()).keySet())
                .orElse(Set.of());
        LocalDate firstFree = free.stream()
                .findFirst()
                .map(slot -> LocalDate.ofInstant(slot.slot().start(), resource.rules().zone()))
                .orElse(days.startingFrom(first).isBefore(end) ? days.startingFrom(first) : first);
        Booked.change(pages, ctx, moving, "resource.jte", new Week(
                page, resource, moving, minutes, first, day == null || !days.includes(day) && day.isBefore(first) ? firstFree : day, free,
                moving != null && page.runsDesk() && ctx.queryParam("direct") != null, held, own));
    }

    /** Returns the starts that would be no move: the booking's own, unless its length changes, and her other dates of a course. */
    private Set<Instant> ownStarts(Booking moving, Resource resource, int minutes) {
        Set<Instant> starts = new HashSet<>(pages.useCases().courses().startsNotToOffer(moving, resource));
        if (resource.rules().slotAt(moving.slot().start(), minutes).equals(moving.slot())) {
            starts.add(moving.slot().start());
        }
        return starts;
    }

    public static UUID id(Context ctx) {
        return ctx.pathParamAsClass("id", UUID.class).get();
    }
}
