package dev.bookpost.http.pages;

import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.text.Times;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A pass as members and staff see it. */
@NullMarked
record PassRow(String id, String balance, String terms, boolean active) {
    static List<PassRow> of(Pages pages, Page page, Member member) {
        return pages.useCases().passes().of(pages.member(page), member.id()).stream()
                .map(pass -> of(pages, page, pass))
                .sorted(Comparator.comparing(row -> !row.active()))
                .toList();
    }

    private static PassRow of(Pages pages, Page page, Pass pass) {
        Times times = page.times(page.studio().zone());
        String resources = pass.resourceIds().stream()
                .map(id -> page.text(pages.useCases().resources().get(id).name()))
                .collect(Collectors.joining(", "));
        String from =
                pass.validFrom() == null ? "" : page.text("pass.from", times.format("day.year", pass.validFrom()));
        String until = pass.validUntil() == null
                ? page.text("pass.unlimited")
                : page.text("until", times.format("day.year", pass.validUntil()));
        return new PassRow(
                pass.id().toString(),
                page.text("pass.balance", pass.remaining(), pass.visits()),
                page.join(from, until, resources),
                !pass.hasEnded(page.today()));
    }
}
