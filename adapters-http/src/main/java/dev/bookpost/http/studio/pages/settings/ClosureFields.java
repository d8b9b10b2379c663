package dev.bookpost.http.studio.pages.settings;

import dev.bookpost.application.studio.resource.StudioForm.ClosureForm;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The part of the studio and resource forms that adds or removes a closure. */
@NullMarked
record ClosureFields(Form form) {
    List<ClosureForm> applyTo(List<ClosureForm> present) {
        return Stream.concat(present.stream(), added().stream())
                .filter(closure -> !(closure.from() + "/" + closure.to()).equals(form.typed("remove")))
                .distinct()
                .toList();
    }

    /** Returns the saved closure that this form added, if any. */
    List<Closure> addedAmong(List<Closure> saved) {
        return added().map(ClosureForm::toClosure).stream()
                .flatMap(typed -> saved.stream()
                        .filter(closure -> closure.from().equals(typed.from())
                                && closure.to().equals(typed.to())))
                .toList();
    }

    private Optional<ClosureForm> added() {
        if (Stream.of("from", "fromTime", "to", "toTime", "reason")
                .map(form::typed)
                .allMatch(String::isBlank)) {
            return Optional.empty();
        }
        String firstDay = form.typed("from");
        String lastDay = form.typed("to").isEmpty() ? firstDay : form.typed("to");
        String reason = form.typed("reason").isBlank() ? null : form.typed("reason");
        ClosureForm added = new ClosureForm(withTime(firstDay, "fromTime"), withTime(lastDay, "toTime"), reason);
        // The page lists only closures that have not ended, so one with a mistyped year would vanish.
        new Faults().unless(!hasEnded(added), "closures", "fault.closures.past").refuse();
        return Optional.of(added);
    }

    private String withTime(String day, String field) {
        return form.typed(field).isEmpty() ? day : day + "T" + form.typed(field);
    }

    private boolean hasEnded(ClosureForm typed) {
        Faults reportedOnSave = new Faults();
        ZoneId zone = reportedOnSave.read(
                "timeZone", form.typed("timeZone"), form.page().studio().zone(), "fault.zone", ZoneId::of);
        return reportedOnSave.read(
                "closures",
                typed,
                false,
                "fault.closures",
                closure -> closure.toClosure().hasEnded(zone, form.page().now()));
    }

    /** Writes whole days as dates, and any other closure with both of its times: {@code Friday 1 January 2027, 00:00 – 15:00}. */
    String describe(Closure closure) {
        Page page = form.page();
        Times times = page.times(page.studio().zone());
        String firstDay = times.format("day.year", closure.from());
        String lastDay = times.format("day.year", closure.to().minusNanos(1));
        boolean untilMidnight = closure.to().toLocalTime().equals(LocalTime.MIDNIGHT);
        if (untilMidnight && closure.from().toLocalTime().equals(LocalTime.MIDNIGHT)) {
            return firstDay.equals(lastDay) ? firstDay : page.text("span", firstDay, lastDay);
        }
        String end = untilMidnight ? "24:00" : times.format("clock", closure.to());
        return page.text(
                "span",
                page.text("day.time", firstDay, times.format("clock", closure.from())),
                firstDay.equals(lastDay) ? end : page.text("day.time", lastDay, end));
    }
}
