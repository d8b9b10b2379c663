package dev.bookpost.http.studio.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.memberdirectory.MemberList;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberFilter;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.outbox.console.list.SpreadsheetText;
import dev.bookpost.http.server.ListFilters;
import io.javalin.http.Context;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.jspecify.annotations.NullMarked;

/**
 * Answers a request with a CSV download. The byte order mark makes Excel read it as UTF-8.
 *
 * <p>Cells that a spreadsheet would run as formulas, or from which it would drop digits, get a leading apostrophe,
 * which the import removes.
 *
 * <p>An unknown status is not applied as a filter, and the response names it in {@code Bookpost-Ignored-Parameters}.
 */
@NullMarked
public record CsvExport(UseCases useCases, Member reader, Texts texts) {
    private static final int BATCH = 1_000;
    private static final DateTimeFormatter LOCAL_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    /** Exports the members that the request's filters select, by address, or else all members, by name. */
    public void members(Context ctx) throws IOException {
        MemberFilter filter = new ListFilters(ctx).members();
        if (filter.matchesEveryone()) {
            allMembers(ctx);
            return;
        }
        MemberList list = useCases.memberList();
        Page<Member> batch = list.page(reader, filter, new Page.Request(null, BATCH));
        CSVPrinter csv = open(ctx, "members.csv", texts.get("export.members.columns"));
        printMembers(csv, batch.items());
        while (batch.next() != null) {
            batch = list.page(reader, filter, new Page.Request(batch.next(), BATCH));
            printMembers(csv, batch.items());
        }
        csv.flush();
    }

    private void allMembers(Context ctx) throws IOException {
        List<Member> batch = useCases.exports().members(reader, null);
        CSVPrinter csv = open(ctx, "members.csv", texts.get("export.members.columns"));
        for (; !batch.isEmpty(); batch = useCases.exports().members(reader, batch.getLast())) {
            printMembers(csv, batch);
        }
        csv.flush();
    }

    private void printMembers(CSVPrinter csv, List<Member> batch) throws IOException {
        Map<UUID, List<Pass>> balances = useCases.exports().balances(reader, batch);
        Map<UUID, String> resources = useCases.exports().resourceNames(reader, texts);
        for (Member member : batch) {
            List<Pass> passes = balances.getOrDefault(member.id(), List.of());
            print(
                    csv,
                    member.name(),
                    member.emailText(),
                    member.phone(),
                    member.locale().getLanguage(),
                    cell(passes, pass -> String.valueOf(pass.remaining())),
                    cell(passes, pass -> Objects.toString(pass.validUntil(), "")),
                    cell(passes, pass -> Objects.toString(pass.validFrom(), "")),
                    cell(
                            passes,
                            pass -> pass.resourceIds().stream()
                                    .map(id -> requireNonNull(resources.get(id)).replaceAll("[;|]", " "))
                                    .collect(Collectors.joining("; "))));
        }
    }

    /** A member keeps one row, so the values of several passes share a cell. */
    private static String cell(List<Pass> passes, Function<Pass, String> value) {
        List<String> values = passes.stream().map(value).toList();
        return values.stream().allMatch(String::isEmpty)
                ? ""
                : String.join(" | ", values).strip();
    }

    /** Exports the bookings that the request's filters select. */
    public void bookings(Context ctx) throws IOException {
        Filter filter = new ListFilters(ctx).exportedBookings();
        Page<Visit> batch = useCases.exports().bookings(reader, filter, null);
        CSVPrinter csv = open(ctx, "bookings.csv", texts.get("export.bookings.columns"));
        printBookings(csv, batch);
        while (batch.next() != null) {
            batch = useCases.exports().bookings(reader, filter, batch.next());
            printBookings(csv, batch);
        }
        csv.flush();
    }

    private void printBookings(CSVPrinter csv, Page<Visit> batch) throws IOException {
        Map<UUID, String> resources = useCases.exports().resourceNames(reader, texts);
        for (Visit visit : batch.items()) {
            Booking booking = visit.booking();
            Member member = visit.member();
            ZoneId zone = visit.resource().ownRules().zone();
            print(
                    csv,
                    LOCAL_TIME.format(booking.slot().start().atZone(zone)),
                    LOCAL_TIME.format(booking.slot().end().atZone(zone)),
                    zone.getId(),
                    requireNonNull(resources.get(booking.resourceId())),
                    member.name(),
                    member.emailText(),
                    member.phone(),
                    texts.get("export." + booking.state().status()),
                    booking.details().describe(texts),
                    booking.note(),
                    booking.id().toString());
        }
    }

    private static CSVPrinter open(Context ctx, String filename, String headings) throws IOException {
        ctx.contentType("text/csv; charset=utf-8")
                .header("Content-Disposition", "attachment; filename=\"" + filename + "\"");
        var out = new BufferedWriter(new OutputStreamWriter(ctx.res().getOutputStream(), UTF_8));
        out.write('\ufeff');
        return CSVFormat.EXCEL
                .builder()
                .setHeader(headings.split(",", -1))
                .get()
                .print(out);
    }

    private static void print(CSVPrinter csv, String... cells) throws IOException {
        csv.printRecord(Stream.of(cells).map(SpreadsheetText::escape).toList());
    }
}
