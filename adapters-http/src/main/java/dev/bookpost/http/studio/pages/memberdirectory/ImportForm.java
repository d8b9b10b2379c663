package dev.bookpost.http.studio.pages.memberdirectory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.studio.importing.ImportChoices;
import dev.bookpost.application.studio.importing.ImportChoices.Answer;
import dev.bookpost.application.studio.importing.ImportChoices.Question;
import dev.bookpost.application.studio.importing.ImportPlan;
import dev.bookpost.http.studio.csv.ColumnMeaning;
import dev.bookpost.http.studio.csv.CsvTable;
import dev.bookpost.http.studio.csv.DateOrder;
import dev.bookpost.http.studio.csv.MemberReader;
import dev.bookpost.http.studio.pages.Form;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The choices on the import preview. A missing field has the value that the first preview shows. */
@NullMarked
public record ImportForm(Form form, EncodingChoice encoding, CsvTable table) {
    private static final Pattern LINE_FIELD = Pattern.compile("line(\\d{1,9})");

    private static final Pattern PASS_FIELD = Pattern.compile("pass(\\d{1,9})");

    static ImportForm of(EncodingChoice encoding) {
        Form form = encoding.hasChanged() ? new Form(encoding.form().page(), Map.of(), null) : encoding.form();
        return new ImportForm(form, encoding, new CsvTable(encoding.text()));
    }

    public ColumnMeaning meaning(CsvTable.Column column) {
        return option("column" + column.number(), List.of(ColumnMeaning.values()))
                .orElse(column.guess());
    }

    /** Whether a column could limit the passes, and the user has not said what it is. */
    public boolean isUndecided(CsvTable.Column column) {
        return table.mayLimitPasses(column) && !form.has("column" + column.number());
    }

    MemberReader reader() {
        return form.has("seen") ? new MemberReader(table, meanings()) : new MemberReader(table);
    }

    public @Nullable DateOrder dateOrder() {
        return option("dateOrder", List.of(DateOrder.values())).orElse(null);
    }

    public ImportChoices choices() {
        Map<Long, Answer> byLine = new TreeMap<>();
        Map<Long, Boolean> passes = new TreeMap<>();
        for (String field : form.fields().keySet()) {
            Matcher pass = PASS_FIELD.matcher(field);
            if (pass.matches() && form.has(field)) {
                passes.put(Long.valueOf(pass.group(1)), Boolean.valueOf(form.typed(field)));
            }
            Matcher line = LINE_FIELD.matcher(field);
            if (line.matches()) {
                option(field, List.of(Answer.values()))
                        .ifPresent(answer -> byLine.put(Long.valueOf(line.group(1)), answer));
            }
        }
        Answer names = option("names", Question.NAME.answers()).orElse(Answer.FAMILY);
        return new ImportChoices(names, form.has("replace"), byLine, passes);
    }

    /** Identifies the choices that a preview was made with. */
    public String fingerprint() {
        return UUID.nameUUIDFromBytes(
                        (encoding.chosen() + " " + meanings() + " " + dateOrder() + " " + choices()).getBytes(UTF_8))
                .toString();
    }

    /** Whether the user has seen the effect of these choices. */
    boolean wasPreviewed() {
        return form.typed("seen").equals(fingerprint());
    }

    /** Identifies the saved members that a plan changes, as they are before it. */
    public static String changedMembers(ImportPlan plan) {
        String members = plan.with(ImportPlan.Status.UPDATED).stream()
                .map(entry -> entry.before().toString())
                .collect(Collectors.joining());
        return UUID.nameUUIDFromBytes(members.getBytes(UTF_8)).toString();
    }

    /** Whether a plan changes other members or values than the preview showed. A repeated import changes none. */
    boolean isOutdatedBy(ImportPlan plan) {
        return form.has("changes")
                && !plan.with(ImportPlan.Status.UPDATED).isEmpty()
                && !form.typed("changes").equals(changedMembers(plan));
    }

    private Map<Integer, ColumnMeaning> meanings() {
        Map<Integer, ColumnMeaning> meanings = new TreeMap<>();
        table.columns().stream()
                .filter(column -> !isUndecided(column))
                .forEach(column -> meanings.put(column.number(), meaning(column)));
        return meanings;
    }

    private <T extends Enum<T>> Optional<T> option(String field, List<T> options) {
        return options.stream()
                .filter(option -> option.name().equals(form.typed(field)))
                .findFirst();
    }
}
