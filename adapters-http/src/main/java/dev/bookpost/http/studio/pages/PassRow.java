package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.text.Times;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A pass as members and staff see it. */
@NullMarked
public record PassRow(Page page, Pass pass, List<Resource> resources) {
    public static List<PassRow> of(Pages pages, Page page, Member member) {
        return pages.useCases().passes().of(pages.member(page), member.id()).stream()
                .map(pass -> of(pages, page, pass))
                .sorted(Comparator.comparing(row -> !row.active()))
                .toList();
    }

    public static PassRow of(Pages pages, Page page, Pass pass) {
        return new PassRow(page, pass, pages.useCases().resources().getAll(pass.resourceIds()));
    }

    /** Counts the visits that deleting the member would take away. */
    public static int unused(List<PassRow> passes) {
        return passes.stream()
                .filter(PassRow::active)
                .mapToInt(row -> row.pass().remaining())
                .sum();
    }

    public String id() {
        return pass.id().toString();
    }

    public String balance() {
        return pass.describe(page.texts(), page.today());
    }

    public String terms() {
        Times times = page.times(page.studio().zone());
        String from = pass.validFrom() == null || !pass.validFrom().isAfter(page.today())
                ? ""
                : page.text("pass.from", times.format("day.year", pass.validFrom()));
        String until = pass.validUntil() == null
                ? page.text("pass.unlimited")
                : page.text("until", times.format("day.year", pass.validUntil()));
        return page.join(from, until, resourceNames());
    }

    public String resourceNames() {
        return resources.stream()
                .map(resource -> new ResourceDays(page, resource).nameWithDays())
                .collect(Collectors.joining(", "));
    }

    public boolean active() {
        return !pass.hasEnded(page.today());
    }
}
