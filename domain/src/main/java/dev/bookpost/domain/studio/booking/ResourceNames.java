package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.text.Texts;
import java.time.DayOfWeek;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Names resources in files. Those that share a name are told apart by their days, as in "Yoga (until 2027-03-16)". If those are the same too,
 * the timetable follows, or else the start of the id.
 */
@NullMarked
public final class ResourceNames {
    private static final int ID_DIGITS = 8;

    private ResourceNames() {}

    /** Returns the name of each of these resources, by id. */
    public static Map<UUID, String> distinct(List<Resource> all, Texts texts) {
        return all.stream().collect(Collectors.toMap(Resource::id, resource -> nameAmong(resource, all, texts)));
    }

    private static String nameAmong(Resource resource, List<Resource> all, Texts texts) {
        List<Resource> others = namesakes(resource, all);
        String name = resource.name().in(texts.locale());
        if (others.isEmpty()) {
            return name;
        }
        List<String> names = longNames(name, resource, texts);
        return names.stream()
                .filter(candidate -> others.stream()
                        .noneMatch(other -> longNames(name, other, texts).contains(candidate)))
                .findFirst()
                .orElse(names.getLast());
    }

    /** Returns the others that have one of this resource's names, in any language. */
    public static List<Resource> namesakes(Resource resource, List<Resource> all) {
        return all.stream()
                .filter(other -> !other.id().equals(resource.id()))
                .filter(other -> other.name().byLanguage().values().stream()
                        .anyMatch(name ->
                                resource.name().byLanguage().values().stream().anyMatch(name::equalsIgnoreCase)))
                .toList();
    }

    /** Returns every name that {@link #distinct} can give a resource that has a namesake. */
    public static List<String> longNames(Resource resource, Texts texts) {
        return longNames(resource.name().in(texts.locale()), resource, texts);
    }

    private static List<String> longNames(String name, Resource resource, Texts texts) {
        DayRange days = resource.ownRules().days();
        String key = "export.days" + (days.first() == null ? "" : ".first") + (days.last() == null ? "" : ".last");
        String withDays = texts.get(key, name, String.valueOf(days.first()), String.valueOf(days.last()));
        return List.of(
                withDays,
                withDays + timetable(resource, texts),
                withDays + " #" + resource.id().toString().substring(0, ID_DIGITS));
    }

    private static String timetable(Resource resource, Texts texts) {
        Map<String, String> hours = resource.ownRules().hours().text();
        return Stream.of(DayOfWeek.values())
                .flatMap(day -> Stream.ofNullable(hours.get(OpeningHours.DAYS.get(day.ordinal())))
                        .filter(times -> !times.isEmpty())
                        .map(times -> " " + day.getDisplayName(TextStyle.SHORT, texts.locale()) + " " + times))
                .collect(Collectors.joining());
    }
}
