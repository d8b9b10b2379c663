package dev.bookpost.http.studio.api;

import dev.bookpost.application.studio.importing.ImportFile;
import dev.bookpost.application.studio.importing.ImportLine.Balance;
import dev.bookpost.application.studio.importing.ImportPlan;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.studio.csv.ColumnMeaning;
import dev.bookpost.http.studio.csv.CsvTable;
import dev.bookpost.http.studio.csv.DateOrder;
import dev.bookpost.http.studio.csv.MemberReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A member import through the API, where nobody can review the columns. An inferred column never gets a file refused: if the file
 * is valid only without those columns, it is imported without them, and the first warning says why. The same
 * happens if they make a pass expire before it starts, and the known columns alone give more passes.
 *
 * <p>Like the page when nothing is ticked, it replaces no saved value, and adds a different name at a known address as a family member.
 *
 * @param importer previews or saves a file, all or nothing
 * @param charset the name of the encoding that the file was read in
 */
@NullMarked
record UnattendedImport(
        Function<ImportFile, ImportPlan> importer, @Nullable DateOrder dateOrder, String charset, Texts texts) {
    private static final int MAX_WARNINGS = 50;

    record SkippedColumn(int number, String heading) {}

    record Imported(
            int created,
            int updated,
            int unchanged,
            int passes,
            List<String> warnings,
            List<SkippedColumn> skippedColumns,
            String charset) {}

    Imported run(CsvTable table) {
        try {
            ImportFile file = read(table);
            return passLostByInference(table, file)
                    .map(reason -> importKnownColumns(table, reason))
                    .orElseGet(() -> importFile(table, file, List.of()));
        } catch (Refusal refusal) {
            if (!table.hasInferredColumns() || !isAboutFile(refusal)) {
                throw refusal;
            }
            return retryWithKnownColumns(table, refusal);
        }
    }

    /** If that is invalid too, it throws the first refusal, because fixing those errors imports every column. */
    private Imported retryWithKnownColumns(CsvTable table, Refusal first) {
        try {
            return importKnownColumns(
                    table, texts.fault(first.faults().values().iterator().next()));
        } catch (Refusal second) {
            throw isAboutFile(second) ? first : second;
        }
    }

    private Imported importKnownColumns(CsvTable table, String reason) {
        CsvTable known = table.withoutInferredColumns();
        String headings = skippedColumns(known).stream()
                .map(SkippedColumn::heading)
                .filter(heading -> !heading.isEmpty())
                .collect(Collectors.joining(", "));
        return importFile(known, read(known), List.of(texts.get("import.columns.skipped", headings, reason)));
    }

    /** Describes the first pass that expires before it starts, if skipping the inferred columns gives more passes. */
    private Optional<String> passLostByInference(CsvTable table, ImportFile file) {
        return file.lines().stream()
                .flatMap(line -> line.balances().stream()
                        .filter(Balance::expiresBeforeStart)
                        .map(balance -> texts.get(
                                "import.columns.period",
                                String.valueOf(line.number()),
                                String.valueOf(balance.validFrom()))))
                .findFirst()
                .filter(reason -> table.hasInferredColumns() && knownColumnsGiveMore(table, file));
    }

    private boolean knownColumnsGiveMore(CsvTable table, ImportFile file) {
        try {
            return countPasses(read(table.withoutInferredColumns())) > countPasses(file);
        } catch (Refusal invalidWithoutThem) {
            return false;
        }
    }

    private static long countPasses(ImportFile file) {
        return file.lines().stream()
                .flatMap(line -> line.balances().stream())
                .filter(balance -> !balance.expiresBeforeStart())
                .filter(balance -> balance.visits() != null && balance.visits() > 0)
                .count();
    }

    private ImportFile read(CsvTable table) {
        return new MemberReader(table).read(dateOrder);
    }

    private static boolean isAboutFile(Refusal refusal) {
        return !refusal.faults().isEmpty();
    }

    private Imported importFile(CsvTable table, ImportFile file, List<String> aboutColumns) {
        ImportPlan plan = importer.apply(file);
        return new Imported(
                plan.created().size(),
                plan.with(ImportPlan.Status.UPDATED).size(),
                plan.unchanged(),
                plan.passes().size(),
                Stream.concat(aboutColumns.stream(), warnings(plan))
                        .limit(MAX_WARNINGS)
                        .toList(),
                skippedColumns(table),
                charset);
    }

    private Stream<String> warnings(ImportPlan plan) {
        Stream<String> aboutFile = plan.unusablePasses() == 0
                ? Stream.empty()
                : Stream.of(texts.get("import.idle", plan.unusablePasses()));
        Stream<String> aboutLines = plan.entries().stream()
                .flatMap(entry -> entry.notes().stream()
                        .map(note -> texts.get("import.warning", String.valueOf(entry.line()), texts.fault(note))));
        return Stream.concat(aboutFile, aboutLines);
    }

    private static List<SkippedColumn> skippedColumns(CsvTable table) {
        return table.columns().stream()
                .filter(column -> column.guess() == ColumnMeaning.IGNORED)
                .map(column -> new SkippedColumn(column.number(), column.heading()))
                .toList();
    }
}
