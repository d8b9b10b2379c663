package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Typed;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reads and writes a form's local date and time, which daylight saving time can make missing or ambiguous. */
@NullMarked
public record LocalTimeField(String name, ZoneId zone) {
    /** Returns one instant, or two in the hour that occurs twice. */
    public List<Instant> read(Form form) {
        TemporalAccessor typed = Faults.readOne(name, form.typed(name), null, "fault.start", LocalTimeField::parse);
        if (typed instanceof OffsetDateTime exact) {
            return List.of(exact.toInstant());
        }
        LocalDateTime local = LocalDateTime.from(typed);
        List<Instant> instants = zone.getRules().getValidOffsets(local).stream()
                .map(local::toInstant)
                .toList();
        new Faults().unless(!instants.isEmpty(), name, "fault.start.skipped").refuse();
        return instants;
    }

    private static TemporalAccessor parse(String text) {
        Typed.day(text.split("T", 2)[0]); // rejects years that leave no room for calculations
        return DateTimeFormatter.ISO_DATE_TIME.parseBest(text, OffsetDateTime::from, LocalDateTime::from);
    }

    /** Includes the offset only where the local time is ambiguous. */
    public String write(Instant time) {
        OffsetDateTime exact = OffsetDateTime.ofInstant(time, zone);
        boolean ambiguous =
                zone.getRules().getValidOffsets(exact.toLocalDateTime()).size() > 1;
        return ambiguous ? exact.toString() : exact.toLocalDateTime().toString();
    }
}
