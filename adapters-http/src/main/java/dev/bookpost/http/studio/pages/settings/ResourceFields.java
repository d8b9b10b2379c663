package dev.bookpost.http.studio.pages.settings;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.resource.ResourceForm;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.http.server.Json;
import dev.bookpost.http.studio.pages.Form;
import java.text.Normalizer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the form for a class, lesson or room. Each field goes to the component of {@link ResourceForm} with its name. */
@NullMarked
record ResourceFields(Form form) {
    private static final List<String> TRANSLATED = List.of("names", "section", "descriptions", "locations");
    private static final List<String> CHOICES = List.of("timeZone", "approval");
    private static final List<String> NAMES = List.of("teacher", "room");
    private static final List<String> DURATIONS = List.of("holdTime", "reminderLead");
    private static final List<String> NUMBERS = List.of(
            "capacity",
            "everyMinutes",
            "breakMinutes",
            "noticeHours",
            "horizonDays",
            "freeCancelHours",
            "maxPerMember");

    /** Stands for text that is no number, so that the field's own message refuses it. */
    private static final int NOT_A_NUMBER = -1;

    /** An empty field gets its default. The form adds a closure to the saved ones, or removes one. */
    ResourceForm read(ResourceForm saved) {
        Map<String, @Nullable Object> values = new HashMap<>();
        TRANSLATED.forEach(field -> values.put(field, form.translations(field)));
        CHOICES.forEach(field -> values.put(field, form.has(field) ? form.typed(field) : null));
        NAMES.forEach(field -> values.put(field, form.typed(field)));
        DURATIONS.forEach(field -> values.put(field, duration(form.typed(field))));
        NUMBERS.forEach(field -> values.put(field, form.has(field) ? number(form.typed(field)) : null));
        values.put("archived", form.has("archived"));
        values.put("requiresPass", form.typed("requiresPass").equals("true"));
        values.put("course", form.typed("course").equals("true"));
        values.put("hours", form.parts("hours", OpeningHours.DAYS));
        values.put("lengths", lengths());
        values.put("closures", new ClosureFields(form).applyTo(saved.closures()));
        values.put("firstDay", day("firstDay", saved.firstDay()));
        values.put("lastDay", day("lastDay", saved.lastDay()));
        return Json.MAPPER
                .convertValue(values, ResourceForm.class)
                .withUsableHours(form.page().studio(), form.page().now());
    }

    /** A post without this field keeps the saved day, and an empty field removes it. */
    private @Nullable String day(String field, @Nullable String saved) {
        String typed = form.typedOr(field, requireNonNullElse(saved, "")).strip();
        return typed.isEmpty() ? null : typed;
    }

    private List<Integer> lengths() {
        return form.all("lengths").stream()
                .flatMap(typed -> Stream.of(
                        Normalizer.normalize(typed, Normalizer.Form.NFKC).split("[,\\s]+")))
                .filter(length -> !length.isBlank())
                .map(ResourceFields::number)
                .distinct()
                .sorted()
                .toList();
    }

    private static int number(String typed) {
        return typed.matches("\\d{1,9}") ? Integer.parseInt(typed) : NOT_A_NUMBER;
    }

    /** Converts hours, such as {@code 24} or {@code 0.5}. Other text is passed on as an ISO 8601 duration. */
    private static @Nullable String duration(String hours) {
        if (hours.isBlank()) {
            return null;
        }
        return hours.matches("\\d{1,4}(\\.\\d+)?")
                ? Duration.ofSeconds(Math.round(Double.parseDouble(hours) * 3600))
                        .toString()
                : hours;
    }
}
