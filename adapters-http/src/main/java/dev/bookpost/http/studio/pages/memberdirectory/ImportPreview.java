package dev.bookpost.http.studio.pages.memberdirectory;

import dev.bookpost.application.studio.importing.ImportChoices;
import dev.bookpost.application.studio.importing.ImportPlan;
import dev.bookpost.application.studio.importing.ImportPlan.Status;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.http.studio.csv.ColumnMeaning;
import dev.bookpost.http.studio.csv.CsvTable;
import dev.bookpost.http.studio.csv.DateQuestion;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The import preview: how the file was read, and one page of what saving it would do.
 *
 * @param form has the errors of the file, if there are any
 * @param file the packed file
 * @param plan null if the file has errors
 * @param unsaved whether the user tried to save something that had not been previewed
 */
@NullMarked
public record ImportPreview(
        Form form,
        ImportForm input,
        String file,
        @Nullable DateQuestion dateQuestion,
        @Nullable ImportPlan plan,
        int pageNumber,
        boolean unsaved) {

    private static final int PAGE_SIZE = 100;
    private static final int SAMPLES = 3;

    /** Returns what needs attention first, then changes to existing members, then new members. */
    List<ImportPlan.Entry> listed() {
        return entries()
                .filter(entry ->
                        entry.status() != Status.UNCHANGED || !entry.passes().isEmpty() || needsAttention(entry))
                .sorted(Comparator.comparing((ImportPlan.Entry entry) -> !needsAttention(entry))
                        .thenComparing(entry -> entry.status() == Status.CREATED))
                .toList();
    }

    private static boolean needsAttention(ImportPlan.Entry entry) {
        return !entry.notes().isEmpty() || entry.question() != null;
    }

    private Stream<ImportPlan.Entry> entries() {
        return plan == null ? Stream.empty() : plan.entries().stream();
    }

    public String whyUnsaved() {
        return form.page().text(input.wasPreviewed() ? "import.outdated" : "import.unsaved");
    }

    public int pageCount() {
        return Math.ceilDiv(listed().size(), PAGE_SIZE);
    }

    public List<ImportPlan.Entry> shown() {
        return listed().stream()
                .skip((long) pageNumber * PAGE_SIZE)
                .limit(PAGE_SIZE)
                .toList();
    }

    /** Returns the answers for lines that have no field on this page, so that they are sent again. */
    public Map<Long, ImportChoices.Answer> answersElsewhere() {
        Map<Long, ImportChoices.Answer> answers = new TreeMap<>(input.choices().byLine());
        shown().stream().filter(entry -> entry.question() != null).forEach(entry -> answers.remove(entry.line()));
        return answers;
    }

    /** Like {@link #answersElsewhere}, for the questions about passes. */
    public Map<Long, Boolean> passesElsewhere() {
        Map<Long, Boolean> answers = new TreeMap<>(input.choices().passes());
        shown().forEach(entry -> entry.passQuestions().forEach(line -> answers.remove(line.number())));
        return answers;
    }

    /** Counts the members who get neither a change nor a pass. */
    public long untouched() {
        return entries()
                .filter(entry ->
                        entry.status() == Status.UNCHANGED && entry.passes().isEmpty())
                .count();
    }

    public String status(ImportPlan.Entry entry) {
        boolean onlyPass = entry.status() == Status.UNCHANGED && !entry.passes().isEmpty();
        return form.page().text(onlyPass ? "import.onlyPass" : "import." + entry.status());
    }

    public long toCheck() {
        return entries().filter(ImportPreview::needsAttention).count();
    }

    public long invitations() {
        return entries()
                .filter(entry ->
                        entry.status() == Status.CREATED && entry.after().hasEmail())
                .count();
    }

    public boolean asksAboutNames() {
        return input.choices().names() != ImportChoices.Answer.FAMILY
                || entries().anyMatch(entry -> entry.question() == ImportChoices.Question.NAME);
    }

    public boolean asksAboutReplacing() {
        return input.choices().replace()
                || entries().anyMatch(entry -> entry.status() == Status.UPDATED || entry.status() == Status.UNCHANGED);
    }

    /** Returns the errors, apart from an open question about dates, which has its own field. */
    public List<String> errors() {
        return form.faults().entrySet().stream()
                .filter(fault -> !fault.getValue().startsWith("fault.csv.order|"))
                .map(fault -> form.fault(fault.getKey()))
                .toList();
    }

    public String samples(CsvTable.Column column) {
        return column.samples().stream()
                .limit(SAMPLES)
                .map(sample -> sample.length() > 40 ? sample.substring(0, 40) + "…" : sample)
                .collect(Collectors.joining(", "));
    }

    /** Returns the catalogue key of a remark about how a column is read, or null. */
    public @Nullable String hint(CsvTable.Column column) {
        ColumnMeaning meaning = input.meaning(column);
        if (column.doubtful() && meaning == column.guess()) {
            return "import.column.doubtful";
        }
        if (meaning == ColumnMeaning.IGNORED
                && column.namesProduct()
                && plan != null
                && !plan.passes().isEmpty()) {
            return "import.column.product";
        }
        boolean severalPhones = meaning == ColumnMeaning.PHONE
                && input.table().columns().stream()
                        .anyMatch(other -> other.number() != column.number() && input.meaning(other) == meaning);
        return severalPhones ? "import.column.phones" : null;
    }

    public String describe(Member member) {
        return form.page()
                .join(member.emailText(), member.phone(), member.locale().getDisplayLanguage(member.locale()));
    }

    public String describe(Pass pass) {
        Page page = form.page();
        return page.join(
                pass.validUntil() == null
                        ? page.text("import.pass", pass.visits())
                        : page.text("import.pass.until", pass.visits(), date(pass.validUntil())),
                pass.validFrom() == null ? "" : page.text("pass.from", date(pass.validFrom())),
                pass.resourceIds().isEmpty() ? "" : page.text("import.pass.limited"));
    }

    public String date(LocalDate date) {
        return form.page().times(form.page().studio().zone()).format("import.date", date);
    }
}
