package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The saved values that a form edits. They keep it from overwriting a change that its sender has not seen.
 *
 * <p>For example, Ann and Bo open a pass with 10 visits. Ann makes that 20, and Bo then changes its last day. His form has a digest of each
 * value that it showed, in the field that {@code seen.jte} adds. Under the pass's lock, {@link #requireSeen} finds that the visits differ,
 * and refuses. {@link #refill} gives him the form back with his last day and her 20 visits, and the page lists her change.
 */
@NullMarked
public final class SavedValues {
    private static final String FIELD = "seen";
    private static final String SEPARATOR = "~";
    private static final int DIGEST_BYTES = 6;

    private record Value(String name, String label, List<String> values, String text) {}

    private final Page page;
    private final String subject;
    private final List<Value> saved = new ArrayList<>();

    /** Takes a name that tells this form from the others on its page. */
    public SavedValues(Page page, String subject) {
        this.page = page;
        this.subject = subject;
    }

    /** Adds a field whose value is shown as it is. */
    public SavedValues field(String name, String label, @Nullable Object value) {
        String text = Objects.toString(value, "");
        return choice(name, label, List.of(text), text);
    }

    /** Adds a checkbox whose value is {@code true}. */
    public SavedValues checkbox(String name, String label, boolean ticked) {
        return choice(name, label, ticked ? List.of("true") : List.of(), page.text(ticked ? "seen.on" : "seen.off"));
    }

    /** Adds a field with the values that a browser would send, and the words for them. */
    public SavedValues choice(String name, String label, List<String> values, String text) {
        saved.add(new Value(name, label, values, text));
        return this;
    }

    /** Adds the fields that members and staff both edit. */
    public SavedValues profileOf(Member member) {
        Locale locale = member.locale();
        return field("name", page.text("name"), member.name())
                .field("phone", page.text("group.phone"), member.phone())
                .choice(
                        "locale",
                        page.text("account.locale"),
                        List.of(locale.getLanguage()),
                        locale.getDisplayLanguage(locale));
    }

    /** Refuses a form if a value has changed since it was opened, unless it asks for that very value. Call it under the lock. */
    public void requireSeen(Form sent) {
        if (sent.has(FIELD)
                && changedSince(sent)
                        .anyMatch(value -> !digest(sent.all(value.name())).equals(digest(value.values())))) {
            throw new Refusal(Refusal.Code.WRONG_STATE, Map.of(FIELD, "fault.seen"), List.of());
        }
    }

    /** Whether this is the form that {@link #requireSeen} has refused. */
    public boolean isOutdated(Form form) {
        return form.faults().containsKey(FIELD) && isAbout(form);
    }

    /** Returns an outdated form with the new values in the fields that its sender left alone. Any other form stays as it is. */
    public Form refill(Form form) {
        if (!isOutdated(form)) {
            return form;
        }
        Map<String, List<String>> fields = new LinkedHashMap<>(form.fields());
        changedSince(form)
                .filter(value -> hasSeen(form, value.name(), form.all(value.name())))
                .forEach(value -> fields.put(value.name(), value.values()));
        return new Form(form.page(), fields, form.refusal());
    }

    /** Describes each value that has changed since a form was opened. */
    public List<String> changes(Form form) {
        return changedSince(form)
                .map(value -> value.text().isBlank()
                        ? page.text("seen.empty", value.label())
                        : page.text("seen.value", value.label(), value.text()))
                .toList();
    }

    /** Returns the hidden field's value. A form that comes back for another reason keeps its own, because it shows no new values. */
    public String seen(Form form) {
        return isAbout(form) && !isOutdated(form)
                ? form.typed(FIELD)
                : saved.stream()
                        .map(value -> entry(value.name(), value.values()))
                        .collect(Collectors.joining(SEPARATOR, subject + SEPARATOR, ""));
    }

    /** The settings pages of release 0.12 send one number, which names no subject. */
    private boolean isAbout(Form form) {
        String seen = form.typed(FIELD);
        return seen.startsWith(subject + SEPARATOR) || (!seen.isEmpty() && !seen.contains(SEPARATOR));
    }

    private Stream<Value> changedSince(Form form) {
        return saved.stream().filter(value -> !hasSeen(form, value.name(), value.values()));
    }

    private static boolean hasSeen(Form form, String name, List<String> values) {
        return List.of(form.typed(FIELD).split(SEPARATOR, -1)).contains(entry(name, values));
    }

    private static String entry(String name, List<String> values) {
        return name + ":" + digest(values);
    }

    /** Ignores what a browser changes: line endings, the order of checkboxes, and empty fields. */
    private static String digest(List<String> values) {
        String text = values.stream()
                .map(value -> value.replace("\r", "").strip())
                .filter(value -> !value.isEmpty())
                .sorted()
                .collect(Collectors.joining("\0"));
        return HexFormat.of().formatHex(Token.digest(text), 0, DIGEST_BYTES);
    }
}
