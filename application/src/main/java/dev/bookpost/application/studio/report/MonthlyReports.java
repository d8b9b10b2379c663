package dev.bookpost.application.studio.report;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.report.ReportRepository.Totals;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The monthly figures of a studio.
 *
 * <p>Only confirmed bookings count, and an archived resource counts up to the month in which it was archived.
 *
 * <p>A booking counts in the month in which it starts, but its time is divided between the months. A week from 31
 * December, 20:00 adds four hours to December and the rest to January. The export includes every booking that overlaps
 * the month, so both exports list it.
 */
@NullMarked
public record MonthlyReports(Transactions transactions) {
    /** Whole days can be longer when the clocks change. */
    private static final Duration LONGEST_BOOKING = TimeRules.LONGEST.plusDays(1);

    /** Occupancy is booked seat time as a percentage of what the current timetable offers in the month. */
    public record Figures(long bookings, long occupancy, long noShows, long lateCancellations) {}
    /** The figures of one resource. */
    public record ResourceFigures(UUID resourceId, String name, Figures figures) {}
    /** The confirmed bookings of one day, and how many of them were no-shows. */
    public record DayFigures(LocalDate date, long bookings, long noShows) {}
    /** A calendar month in the studio's time zone. */
    public record MonthlyReport(Figures total, List<ResourceFigures> resources, List<DayFigures> days) {}

    public MonthlyReport month(Member reader, YearMonth month, Locale locale) {
        Access.toRead(reader);
        LocalDate next = month.plusMonths(1).atDay(1);
        List<LocalDate> days = month.atDay(1).datesUntil(next).toList();
        return transactions.call(tx -> {
            ZoneId zone = tx.resources().studio().zone();
            Slot period = Slot.ofDays(month.atDay(1), next, zone);
            Map<UUID, Integer> capacities =
                    tx.resources().all().stream().collect(Collectors.toMap(Resource::id, Resource::capacity));
            Slot possibleStarts = new Slot(period.start().minus(LONGEST_BOOKING), period.end());
            List<Totals> all = tx.reports().startingIn(possibleStarts).stream()
                    .map(row -> shareOf(period, row, capacities.getOrDefault(row.resourceId(), row.bookings())))
                    .filter(row -> row.minutes() > 0 || !row.start().isBefore(period.start()))
                    .toList();
            Map<UUID, Instant> archiveDates = tx.terms().archiveDates();
            List<ResourceFigures> resources = new ArrayList<>();
            long offeredInAll = 0;
            for (Resource resource : tx.resources().all()) {
                List<Totals> own = all.stream()
                        .filter(row -> row.resourceId().equals(resource.id()))
                        .toList();
                boolean wasOffered = !resource.archived()
                        || !own.isEmpty()
                        || archiveDates.getOrDefault(resource.id(), Instant.MIN).isAfter(period.start());
                long offered = wasOffered ? Math.max(offeredMinutes(resource, period), sum(own, Totals::minutes)) : 0;
                offeredInAll += offered;
                if (offered > 0 || !own.isEmpty()) {
                    resources.add(
                            new ResourceFigures(resource.id(), resource.name().in(locale), figures(own, offered)));
                }
            }
            return new MonthlyReport(
                    figures(all, offeredInAll),
                    resources,
                    days.stream().map(day -> day(all, day, zone)).toList());
        });
    }

    /**
     * Returns what counts in a month: the seat time that lies in it, and the bookings that start in it. A walk-in and the no-show whose
     * seat she took are two bookings, but use the time of one seat.
     */
    private static Totals shareOf(Slot month, Totals row, int capacity) {
        int seats = NoShows.headCount(row.bookings(), row.noShows(), capacity);
        long minutes = row.minutes() == 0
                ? 0
                : seats
                        * minutesIn(
                                month,
                                Slot.of(
                                        row.start(),
                                        Duration.ofMinutes(row.minutes()).dividedBy(row.bookings())));
        return row.start().isBefore(month.start())
                ? new Totals(row.resourceId(), row.start(), 0, minutes, 0, 0)
                : new Totals(
                        row.resourceId(), row.start(), row.bookings(), minutes, row.noShows(), row.lateCancellations());
    }

    private static long minutesIn(Slot month, Slot slot) {
        return month.overlaps(slot) ? month.intersection(slot).length().toMinutes() : 0;
    }

    private static DayFigures day(List<Totals> all, LocalDate day, ZoneId zone) {
        List<Totals> rows = all.stream()
                .filter(row -> LocalDate.ofInstant(row.start(), zone).equals(day))
                .toList();
        return new DayFigures(day, sum(rows, Totals::bookings), sum(rows, Totals::noShows));
    }
    /** Start times can overlap, so this counts only those that can be booked one after another. */
    private static long offeredMinutes(Resource resource, Slot month) {
        TimeRules rules = resource.rules();
        Instant earliest = month.start().minus(Duration.ofMinutes(rules.shortestLength()));
        List<Slot> slots = LocalDate.ofInstant(earliest, rules.zone())
                .datesUntil(LocalDate.ofInstant(month.end(), rules.zone()).plusDays(1))
                .flatMap(day -> rules.scheduledOn(day).stream())
                .sorted(Comparator.comparing(Slot::start))
                .toList();
        long minutes = 0;
        Instant freeFrom = Instant.MIN;
        for (Slot slot : slots) {
            if (!slot.start().isBefore(freeFrom)) {
                minutes += minutesIn(month, slot);
                freeFrom = resource.ownRules().withBreak(slot).end();
            }
        }
        return minutes * resource.capacity();
    }

    private static Figures figures(List<Totals> rows, long offered) {
        long occupancy = offered == 0 ? 0 : Math.round(100.0 * sum(rows, Totals::minutes) / offered);
        return new Figures(
                sum(rows, Totals::bookings),
                occupancy,
                sum(rows, Totals::noShows),
                sum(rows, Totals::lateCancellations));
    }

    private static long sum(List<Totals> rows, ToLongFunction<Totals> value) {
        return rows.stream().mapToLong(value).sum();
    }
}
