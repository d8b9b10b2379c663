package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.text.Texts;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Names resources in files. Those that share a name are told apart by their days, as in "Yoga (until 2027-03-16)". */
@NullMarked
public final class ResourceNames {
    private ResourceNames() {}

    /** Returns the name of each of these resources, by id. */
    public static Map<UUID, String> distinct(List<Resource> all, Texts texts) {
        return all.stream()
                .collect(Collectors.toMap(
                        Resource::id,
                        resource -> namesakes(resource, all).isEmpty()
                                ? resource.name().in(texts.locale())
                                : withDays(resource, texts)));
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

    public static String withDays(Resource resource, Texts texts) {
        DayRange days = resource.ownRules().days();
        String key = "export.days" + (days.first() == null ? "" : ".first") + (days.last() == null ? "" : ".last");
        return texts.get(
                key, resource.name().in(texts.locale()), String.valueOf(days.first()), String.valueOf(days.last()));
    }
}
