package dev.bookpost.application.studio.resource;

import static dev.bookpost.domain.studio.text.Localized.NONE;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.profile.Studio.Brand;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.text.Typed;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/** The studio as operators describe it, with texts by language. What is null has its default. */
public record StudioForm(
        Map<String, String> names, Map<String, String> intro, Map<String, String> address, String phone,
        String privacyUrl, String timeZone, List<ClosureForm> closures) {

    /** From one local day or time to another; a day is closed until its end. */
    public record ClosureForm(String from, String to, String reason) {

        static ClosureForm of(Closure closure) {
            return new ClosureForm(write(closure.from(), 0), write(closure.to(), 1), closure.reason());
        }

        private static String write(LocalDateTime time, int daysLater) {
            boolean midnight = time.toLocalTime().equals(LocalTime.MIDNIGHT);
            return midnight ? time.toLocalDate().minusDays(daysLater).toString() : time.toString();
        }

        /** @throws RuntimeException if there are too many, or one cannot be read */
        static List<Closure> read(List<ClosureForm> typed, ZoneId zone, Instant now) {
            return Closure.withinLimit(typed.stream().map(ClosureForm::toClosure).toList(), zone, now);
        }

        /** @throws RuntimeException if it cannot be read */
        public Closure toClosure() {
            String cleanReason = reason == null ? null : Typed.line(reason, 100).orElseThrow();
            return new Closure(read(from, 0), read(to, 1), cleanReason);
        }

        private static LocalDateTime read(String typed, int daysLater) {
            LocalDate day = Typed.day(typed.split("T")[0]);
            return typed.contains("T") ? LocalDateTime.parse(typed) : day.plusDays(daysLater).atStartOfDay();
        }
    }

    public static StudioForm of(Studio studio) {
        return new StudioForm(
                studio.name().byLanguage(), studio.intro().byLanguage(), studio.address().byLanguage(), studio.phone(),
                studio.privacyUrl(), studio.zone().getId(), studio.closures().stream().map(ClosureForm::of).toList());
    }

    /** @param brand has a page of its own */
    Studio toStudio(Brand brand, Instant now) {
        Faults faults = new Faults();
        ZoneId zone = faults.read("timeZone", timeZone, ZoneId.of("UTC"), "fault.zone", ZoneId::of);
        Studio studio = new Studio(
                faults.read("name", requireNonNullElse(names, Map.of()), NONE, "fault.name", Localized::names),
                faults.read("intro", intro, NONE, "fault.texts", Localized::texts),
                faults.read("address", address, NONE, "fault.texts", Localized::texts),
                faults.read("phone", phone, "", "fault.phone", text -> Typed.lines(text, 100)
                        .filter(number -> number.isEmpty() || number.matches("(?s).*\\d.*"))
                        .orElseThrow()),
                faults.read("privacyUrl", privacyUrl, null, "fault.url", text -> Typed.line(text, 500)
                        .filter(address -> address.matches("https?://\\S+")) // no script
                        .orElseThrow()),
                zone,
                faults.read("closures", closures, List.of(), "fault.closures", all -> ClosureForm.read(all, zone, now)), brand);
        faults.refuse();
        return studio;
    }
}
