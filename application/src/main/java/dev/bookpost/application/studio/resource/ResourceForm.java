package dev.bookpost.application.studio.resource;

import static dev.bookpost.domain.studio.text.Localized.NONE;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.bookingfacts.Course;
import dev.bookpost.application.studio.resource.StudioForm.ClosureForm;
import dev.bookpost.domain.studio.booking.Requirements;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Resource.Approval;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.text.Typed;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** A resource as operators describe it, with texts by language. What is null has its default. */
public record ResourceForm(
        Map<String, String> names, Map<String, String> section, Map<String, String> descriptions,
        Map<String, String> locations, String timeZone, Integer capacity, String approval, String holdTime,
        String reminderLead, Boolean archived, Map<String, String> hours, List<ClosureForm> closures,
        List<Integer> lengths, Integer everyMinutes, Integer breakMinutes, Integer noticeHours, Integer horizonDays,
        Integer freeCancelHours, Integer maxPerMember,
        Boolean requiresPass,
        String teacher,
        String room,
        String firstDay,
        String lastDay,
        Boolean course) {

    private static final int MOST_PLACES = 1_000;
    private static final int MOST_LENGTHS = 20;
    private static final int MOST = 10_000; // of everything else
    private static final int LEAST_STEP = 5; // or what is free would be a list of every minute
    private static final Duration ONE_DAY = Duration.ofDays(1);
    private static final Duration LONGEST_WAIT = Duration.ofDays(31);

    public static ResourceForm of(Resource resource) {
        TimeRules rules = resource.ownRules();
        Map<String, String> hours = rules.hours().text(); // {} would read as always closed
        return new ResourceForm(
                resource.name().byLanguage(), resource.section().byLanguage(), resource.description().byLanguage(),
                resource.location().byLanguage(), rules.zone().getId(), resource.capacity(),
                resource.approval().name().toLowerCase(Locale.ROOT), resource.holdTime().toString(),
                resource.reminderLead().toString(), resource.archived(), hours.isEmpty() ? null : hours,
                rules.closures().stream().map(ClosureForm::of).toList(),
                rules.lengths(), rules.everyMinutes(), rules.breakMinutes(),
                rules.noticeHours(), rules.horizonDays(), resource.freeCancelHours(), resource.maxPerMember(),
                resource.requirements().pass(), resource.requirements().teacher(), resource.requirements().room(),
                Objects.toString(rules.days().first(), null), Objects.toString(rules.days().last(), null), resource.isCourse());
    }

    Resource toResource(UUID id, Studio studio, Instant now) {
        return checkCourse(read(id, studio, now), null);
    }

    Resource toEdited(Resource present, Instant now) {
        return checkCourse(read(present.id(), present.studio(), now), present);
    }

    private static Resource checkCourse(Resource resource, Resource present) {
        Course.objectionTo(resource, present).ifPresent(fault -> new Faults().unless(false, "course", fault).refuse());
        return resource;
    }

    private Resource read(UUID id, Studio studio, Instant now) {
        Faults faults = new Faults();
        ZoneId zone = faults.read("timeZone", timeZone, studio.zone(), "fault.zone", ZoneId::of);
        List<Integer> minutes = faults.read("lengths", lengths, List.of(), "fault.lengths", ResourceForm::readLengths);
        TimeRules rules = new TimeRules(
                zone,
                readHours(faults, minutes.stream().min(Integer::compare).orElse(0)),
                readDays(faults),
                faults.read("closures", closures, List.of(), "fault.closures", all -> ClosureForm.read(all, zone, now)),
                minutes,
                number(faults, "everyMinutes", everyMinutes, 0), number(faults, "breakMinutes", breakMinutes, 0),
                number(faults, "noticeHours", noticeHours, 0), number(faults, "horizonDays", horizonDays, 730), requireNonNullElse(course, false));
        Resource resource = new Resource(
                id, studio,
                faults.read("name", requireNonNullElse(names, Map.of()), NONE, "fault.name", Localized::names),
                faults.read("section", section, NONE, "fault.texts", Localized::texts),
                faults.read("descriptions", descriptions, NONE, "fault.texts", Localized::texts),
                faults.read("locations", locations, NONE, "fault.texts", Localized::texts),
                number(faults, "capacity", capacity, 1), number(faults, "freeCancelHours", freeCancelHours, 0),
                faults.read("approval", approval, Approval.AUTOMATIC, "fault.approval",
                        text -> Approval.valueOf(text.toUpperCase(Locale.ROOT))),
                faults.read("holdTime", holdTime, ONE_DAY, "fault.duration", ResourceForm::readDuration),
                faults.read("reminderLead", reminderLead, ONE_DAY, "fault.duration", ResourceForm::readDuration),
                requireNonNullElse(archived, false), number(faults, "maxPerMember", maxPerMember, 0), rules,
                new Requirements(
                        requireNonNullElse(requiresPass, false),
                        faults.read("teacher", teacher, "", "fault.name", Requirements::name),
                        faults.read("room", room, "", "fault.name", Requirements::name)));
        faults.unless(resource.capacity() > 0 && resource.capacity() <= MOST_PLACES, "capacity", "fault.capacity")
                .unless(!resource.holdTime().isZero(), "holdTime", "fault.duration")
                .unless(rules.everyMinutes() == 0 || rules.everyMinutes() >= LEAST_STEP, "everyMinutes", "fault.every")
                .unless(rules.noticeHours() < rules.horizonDays() * 24, "horizonDays",
                        "fault.horizon|" + (rules.noticeHours() / 24 + 1))
                .refuse();
        return resource;
    }

    /** Names each day that cannot be read. */
    private OpeningHours readHours(Faults faults, int sessionMinutes) {
        Map<String, String> neverOpen = Map.of("mon", ""); // opening hours without any day are always open
        Map<String, String> readable = new HashMap<>(
                hours == null ? Map.of() : hours.isEmpty() ? neverOpen : hours);
        readable.keySet().forEach(
                day -> faults.unless(OpeningHours.DAYS.contains(day), "hours." + day, "fault.unknown"));
        readable.entrySet().removeIf(day -> null == faults.read(
                "hours." + day.getKey(), day, null, "fault.hours",
                one -> new OpeningHours(Map.ofEntries(one), sessionMinutes)));
        return new OpeningHours(readable);
    }

    private DayRange readDays(Faults faults) {
        LocalDate first = faults.read("firstDay", firstDay, null, "fault.date", ResourceForm::readDay);
        LocalDate last = faults.read("lastDay", lastDay, null, "fault.date", ResourceForm::readDay);
        faults.unless(first == null || last == null || !first.isAfter(last), "lastDay", "fault.lastDay");
        return new DayRange(first, last);
    }

    /** A browser's date field sends a year that was typed as 27 as 0027. */
    private static LocalDate readDay(String typed) {
        LocalDate day = Typed.day(typed);
        if (day.isBefore(LocalDate.EPOCH)) {
            throw new IllegalArgumentException("Too long ago: " + typed);
        }
        return day;
    }

    private static List<Integer> readLengths(List<Integer> typed) {
        Objects.checkIndex(typed.size(), MOST_LENGTHS + 1);
        long range = TimeRules.LONGEST.toMinutes() - LEAST_STEP + 1;
        typed.forEach(length -> Objects.checkIndex(length - LEAST_STEP, range));
        return typed;
    }

    private static Duration readDuration(String typed) {
        return Duration.ofSeconds(Objects.checkIndex(Duration.parse(typed).toSeconds(), LONGEST_WAIT.toSeconds() + 1));
    }

    private static int number(Faults faults, String field, Integer typed, int standard) {
        return faults.read(field, typed, standard, "fault.number", any -> Objects.checkIndex(any, MOST + 1));
    }

    /** Refuses opening hours that fit no booking. Only pages ask for this, because the API has always accepted them. */
    public ResourceForm withUsableHours(Studio studio, Instant now) {
        TimeRules rules = read(null, studio, now).ownRules();
        Faults faults = new Faults();
        for (String day : rules.hours().daysTooShortFor(Duration.ofMinutes(rules.shortestLength()))) {
            faults.unless(rules.lengths().isEmpty(), "hours." + day, "fault.hours.short|" + rules.shortestLength());
        }
        faults.refuse();
        return this;
    }
}
