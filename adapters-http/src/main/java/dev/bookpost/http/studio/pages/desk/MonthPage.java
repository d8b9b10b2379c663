package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.report.MonthlyReports;
import dev.bookpost.application.studio.report.MonthlyReports.DayFigures;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.ResourceDays;
import io.javalin.config.RoutesConfig;
import java.time.YearMonth;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/** The monthly report. */
@NullMarked
public record MonthPage(Pages pages) {
    /** One month's report. It has the resources only if two rows share a name. */
    public record View(Page page, YearMonth month, MonthlyReports.MonthlyReport report, List<Resource> resources) {
        public String name(MonthlyReports.ResourceFigures row) {
            return resources.stream()
                    .filter(resource -> resource.id().equals(row.resourceId()))
                    .findFirst()
                    .map(resource -> new ResourceDays(page, resource).nameAmong(resources))
                    .orElse(row.name());
        }

        public long peak() {
            return report.days().stream().mapToLong(DayFigures::bookings).max().orElse(0);
        }
        /** Returns an SVG path with one bar per day, in a box that is 10 units per day wide and 100 high. */
        public String bars(ToLongFunction<DayFigures> value) {
            StringBuilder path = new StringBuilder();
            long scale = Math.max(1, peak());
            for (DayFigures day : report.days()) {
                long height = Math.ceilDiv(100 * value.applyAsLong(day), scale);
                path.append("M%s 100v-%sh8V100z".formatted(day.date().getDayOfMonth() * 10 - 9, height));
            }
            return path.toString();
        }

        public String exportLink() {
            Slot period = Slot.ofDays(
                    month.atDay(1), month.plusMonths(1).atDay(1), page.studio().zone());
            return page.base() + "/studio/bookings/export?from=" + period.start() + "&to=" + period.end();
        }
    }

    public void addTo(RoutesConfig routes) {
        routes.get("/studio/month", ctx -> {
            Page page = pages.page(ctx);
            YearMonth month =
                    ctx.queryParamAsClass("month", YearMonth.class).getOrDefault(YearMonth.from(page.today()));
            var report = pages.useCases()
                    .reports()
                    .month(pages.member(page), month, page.texts().locale());
            boolean hasNamesakes = report.resources().stream()
                            .map(MonthlyReports.ResourceFigures::name)
                            .distinct()
                            .count()
                    < report.resources().size();
            List<Resource> resources =
                    hasNamesakes ? pages.useCases().resources().all(pages.member(page)) : List.of();
            pages.render(ctx, "month.jte", new View(page, month, report, resources));
        });
    }
}
