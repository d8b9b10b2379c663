package dev.bookpost.http.studio.pages;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.server.Json;
import dev.bookpost.http.server.Problem;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What somebody typed, to be given back with what is wrong with it.
 *
 * @param refusal null: nothing is wrong
 */
public record Form(Page page, Map<String, List<String>> fields, Refusal refusal) {

    public static final String SIGNED_OUT = "fault.signedOut";

    public static Form of(Page page, Context ctx) {
        return new Form(page, RepeatedForms.fields(ctx), null);
    }

    /** As if somebody had typed what is there. A part of a field stands behind a dot, such as {@code names.en}. */
    public static Form showing(Page page, Record present) {
        Map<String, List<String>> fields = new HashMap<>();
        Json.MAPPER.<JsonNode>valueToTree(present).forEachEntry((field, value) -> {
            value.forEachEntry((part, text) -> fields.put(field + "." + part, List.of(text.asText())));
            fields.put(field, value.isArray()
                    ? value.valueStream().map(JsonNode::asText).toList()
                    : List.of(value.asText()));
        });
        return new Form(page, fields, null);
    }

    /** To be given back, in an answer with the status of the refusal. */
    public Form refused(Context ctx, Refusal why) {
        ctx.status(Problem.status(why.code()));
        return new Form(page, fields, why);
    }

    /** Reads the query string, which is where a redirect asks for a confirmation. */
    public static Form ofQuery(Page page, Context ctx) {
        return new Form(page, ctx.queryParamMap(), null);
    }

    /** Empty if nothing was. */
    public String typed(String field) {
        return fields.getOrDefault(field, List.of()).stream().findFirst().orElse("");
    }

    /** Of several fields with this name, but for those that are empty. */
    public List<String> all(String field) {
        return fields.getOrDefault(field, List.of()).stream().filter(typed -> !typed.isBlank()).toList();
    }

    /** Reads the fields that stand behind a dot, such as {@code hours.mon}, by the name of the part. */
    public Map<String, String> parts(String field, List<String> parts) {
        return parts.stream().collect(Collectors.toMap(part -> part, part -> typed(field + "." + part)));
    }

    /** Reads a text in every language. */
    public Map<String, String> translations(String field) {
        return parts(field, Texts.LANGUAGES.stream().map(Locale::getLanguage).toList());
    }

    /** @param before what stood in the field */
    public String typedOr(String field, String before) {
        return fields.containsKey(field) ? typed(field) : before;
    }

    /** The same at every attempt, so that who presses the button twice books once. After a conflict it is a new one. */
    public String key() {
        return typed("key").isEmpty() || faults().containsKey("key") ? UUID.randomUUID().toString() : typed("key");
    }

    /** Reads the length of a booking from the field {@code minutes}. */
    public Duration minutes(int ifEmpty) {
        String typed = typed("minutes").isEmpty() ? null : typed("minutes");
        int minutes = Faults.readOne("minutes", typed, ifEmpty, "fault.minutes", Integer::valueOf);
        new Faults().unless(isLength(minutes), "minutes", "fault.minutes").refuse();
        return Duration.ofMinutes(minutes);
    }

    public boolean isOfNewMember() {
        return typed("who").equals("new");
    }

    /** @return null: nothing is wrong with this field */
    public String fault(String field) {
        String key = faults().get(field);
        return key == null ? null : page.texts().fault(key);
    }

    /** @return null: nothing is wrong but single fields */
    public String problem() {
        return refusal == null || !faults().isEmpty() ? null : page.texts().fault(refusal.detail());
    }

    /** Whether this form was sent after its sender's session had ended. */
    public boolean wasSignedOut() {
        return refusal != null && refusal.detail().equals(SIGNED_OUT);
    }

    public boolean waitsForAddress() {
        return refusal != null && refusal.code() == Refusal.Code.EMAIL_UNCONFIRMED;
    }

    /** By field. */
    public Map<String, String> faults() {
        return refusal == null || wasSignedOut() ? Map.of() : switch (refusal.code()) {
            case UNAUTHENTICATED -> isOfNewMember() ? Map.of("email", "refusal.email-taken")
                    : typed("email").isBlank() ? Map.of("email", "fault.email") : Map.of("password", "fault.sign-in");
            case EMAIL_TAKEN -> Map.of("email", page.member().isEmpty() ? "refusal.email-taken" : "fault.email.taken");
            case IDEMPOTENCY_CONFLICT -> Map.of("key", "fault.key");
            default -> refusal.faults();
        };
    }

    /** Returns the fields that have an error, with opening hours last and in weekday order. */
    public List<String> invalidFields() {
        return faults().keySet().stream()
                .sorted(Comparator.comparingInt(field -> OpeningHours.DAYS.indexOf(field.replace("hours.", ""))))
                .toList();
    }

    public boolean has(String field) {
        return !typed(field).isBlank();
    }

    public UUID id(String field) {
        return Faults.readOne(field, typed(field), null, "fault.unreadable", UUID::fromString);
    }

    /** Returns zero for anything but a whole number, which the use case then refuses with its own message. */
    public int count(String field) {
        return typed(field).matches("\\d{1,6}") ? Integer.parseInt(typed(field)) : 0;
    }

    /** Reads the fields with which staff describe a member. */
    public Profile profile() {
        String locale = typedOr("locale", page.texts().locale().toLanguageTag());
        return new Profile(typed("name"), typed("phone"), locale, null, null);
    }

    /** Returns the confirmation that a redirect asked for, or null. */
    public String done() {
        String key = "done." + typed("done");
        return page.texts().has(key) ? page.text(key, count("count")) : null;
    }

    /** @param minutes null: nobody asks for a length */
    public static boolean isLength(Integer minutes) {
        return minutes == null || minutes > 0 && minutes <= TimeRules.LONGEST.toMinutes();
    }
}
