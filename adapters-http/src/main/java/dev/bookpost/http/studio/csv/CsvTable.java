package dev.bookpost.http.studio.csv;

import dev.bookpost.application.studio.importing.LineErrors;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A decoded member list with its heading row, which may come after title rows, and the likely meaning of each column.
 *
 * <p>Unknown headings for visits and dates are read by their words, in any order. {@code Punches remaining} names a unit
 * and says that it is left, and {@code Activation Date} names a start. Such a column is used only if every word is
 * understood, every cell is valid, and no other column has that meaning. So {@code Guest visits left} is skipped, as is
 * an {@code Activated} column of Yes and No.
 *
 * <p>A row can have 65,536 characters. A 256 MB heap is enough for the largest file.
 */
@NullMarked
public final class CsvTable {
    private static final int MAX_TITLE_LINES = 50;
    private static final int MAX_COLUMNS = 500;
    private static final int SAMPLE_LENGTH = 64 * 1024;
    private static final int SAMPLE_ROWS = 100;
    private static final Set<ColumnMeaning> LIMITS =
            EnumSet.of(ColumnMeaning.EXPIRY, ColumnMeaning.FIRST_DAY, ColumnMeaning.RESOURCES, ColumnMeaning.STATUS);
    private static final Pattern NOT_A_NAME =
            Pattern.compile("(?i)\\P{L}*|\\w{0,3}-?\\d+|y|n|yes|no|true|false|o|x|(in)?active|예|아니[오요]");
    private static final Pattern GENDER = Pattern.compile("(?i)[남여][성자]?|m|f");
    private static final Pattern PHONE_NUMBER = Pattern.compile("\\+?[\\d ()-]{9,}");

    /**
     * A column that has a heading or values.
     *
     * @param number counts from 1
     * @param samples its distinct values in the first rows
     * @param doubtful whether the guess rests on a heading that could mean something else
     */
    public record Column(int number, String heading, List<String> samples, ColumnMeaning guess, boolean doubtful) {
        /** Whether it names the kind of pass, which the import does not use. */
        public boolean namesProduct() {
            return PassLimits.namesProduct(heading);
        }
    }

    private record Header(char delimiter, CsvLine line) {
        /** A certain heading counts twice. A row with an address or phone number is a member, not a header. */
        long score() {
            boolean isData = line.cells().stream()
                    .anyMatch(cell ->
                            isAddress(cell) || PHONE_NUMBER.matcher(cell).matches());
            return isData
                    ? -1
                    : line.cells().stream()
                            .map(Heading::of)
                            .filter(heading -> heading.meaning() != ColumnMeaning.IGNORED)
                            .mapToLong(heading -> heading.certain() ? 2 : 1)
                            .sum();
        }
    }

    private final String text;
    private final Header header;
    private final List<Column> columns;
    private final boolean hasInferredColumns;
    private final Set<Integer> mayLimit = new HashSet<>();

    /** Throws a refusal if the file is not a table. */
    public CsvTable(String text) {
        this(text, true);
    }

    private CsvTable(String text, boolean infersColumns) {
        this.text = text;
        new Faults()
                .unless(text.lines().allMatch(line -> line.length() <= CsvLine.MAX_LENGTH), "file", "fault.csv.long")
                .refuse();
        header = findHeader(text.substring(0, Math.min(text.length(), SAMPLE_LENGTH)));
        List<Column> known = sample();
        List<Column> inferred = infersColumns ? withInferredColumns(known) : known;
        hasInferredColumns = !inferred.equals(known);
        List<Column> found = withEndedPasses(inferred);
        columns = guess(found);
        boolean hasExpiry = columns.stream().anyMatch(column -> column.guess() == ColumnMeaning.EXPIRY);
        for (int index = 0; index < found.size(); index++) {
            Column column = found.get(index);
            boolean unknown = column.guess() == ColumnMeaning.IGNORED
                    && !hasExpiry
                    && PassLimits.mayBeExpiry(column.heading(), column.samples());
            if (columns.get(index).guess() == ColumnMeaning.IGNORED && (unknown || LIMITS.contains(column.guess()))) {
                mayLimit.add(column.number());
            }
        }
    }

    /** Whether a column has its meaning from the words of an unknown heading, such as "Punches remaining". */
    public boolean hasInferredColumns() {
        return hasInferredColumns;
    }

    /** Returns the table as it is read from known headings alone. */
    public CsvTable withoutInferredColumns() {
        return hasInferredColumns ? new CsvTable(text, false) : this;
    }

    /** Whether a column that is not imported by default could limit the passes, so that the user must decide. */
    public boolean mayLimitPasses(Column column) {
        return mayLimit.contains(column.number());
    }

    /** An unknown heading gets the meaning of its words, if no other column has that meaning and all of its cells agree. */
    private List<Column> withInferredColumns(List<Column> found) {
        Set<ColumnMeaning> taken = EnumSet.of(ColumnMeaning.IGNORED);
        found.forEach(column -> taken.add(column.guess()));
        Map<Integer, ColumnMeaning> candidates = found.stream()
                .filter(column -> column.guess() == ColumnMeaning.IGNORED)
                .collect(Collectors.toMap(Column::number, column -> PassWords.meaningOf(column.heading())));
        candidates.values().removeAll(taken);
        read(new LineErrors(), line -> {
            candidates
                    .entrySet()
                    .removeIf(column -> !BalanceCells.isReadableAs(column.getValue(), line.cell(column.getKey())));
            return !candidates.isEmpty();
        });
        List<Column> all = new ArrayList<>();
        for (Column column : found) {
            ColumnMeaning meaning = candidates.getOrDefault(column.number(), ColumnMeaning.IGNORED);
            all.add(
                    taken.add(meaning)
                            ? new Column(column.number(), column.heading(), column.samples(), meaning, true)
                            : column);
        }
        return all;
    }

    private boolean suggestsStatus(String heading, String cell) {
        return PassLimits.mentionsEnd(heading, cell)
                || PassLimits.isBillingStatus(heading, cell, headings().cells());
    }

    /** A column with an unknown heading is checked for a status if any row says something like "refunded" in it. */
    private List<Column> withEndedPasses(List<Column> found) {
        Set<Integer> unknown = found.stream()
                .filter(column -> column.guess() == ColumnMeaning.IGNORED)
                .map(Column::number)
                .collect(Collectors.toCollection(HashSet::new));
        read(new LineErrors(), line -> {
            IntStream.rangeClosed(1, Math.min(line.cells().size(), MAX_COLUMNS))
                    .filter(number -> unknown.contains(number)
                            && suggestsStatus(headings().cell(number), line.cell(number)))
                    .forEach(unknown::remove);
            return !unknown.isEmpty();
        });
        return found.stream()
                .map(column -> column.guess() == ColumnMeaning.IGNORED && !unknown.contains(column.number())
                        ? new Column(column.number(), column.heading(), column.samples(), ColumnMeaning.STATUS, true)
                        : column)
                .toList();
    }

    public List<Column> columns() {
        return columns;
    }

    /** Returns the guessed meanings by column number. */
    public Map<Integer, ColumnMeaning> guesses() {
        return columns.stream().collect(Collectors.toMap(Column::number, Column::guess));
    }

    CsvLine headings() {
        return header.line();
    }

    /** Passes each row after the headings to the reader, until it returns false. Repeated headings are left out. */
    void read(LineErrors errors, Predicate<CsvLine> reader) {
        CsvLine.read(
                text,
                header.delimiter(),
                errors,
                line -> line.number() <= headings().number()
                        || line.cells().equals(headings().cells())
                        || reader.test(line));
    }

    static boolean isAddress(String cell) {
        return cell.contains("@") && EmailAddress.parse(cell).isPresent();
    }

    /** Picks the row and delimiter that give the most known headings or, without any, the first of the widest rows. */
    private static Header findHeader(String sample) {
        List<Header> candidates = new ArrayList<>();
        for (char delimiter : List.of(',', ';', '\t')) {
            CsvLine.read(sample, delimiter, new LineErrors(), line -> {
                candidates.add(new Header(delimiter, line));
                return line.number() <= MAX_TITLE_LINES;
            });
        }
        return candidates.stream()
                .filter(candidate -> candidate.score() > 0)
                .max(Comparator.comparingLong(Header::score))
                .or(() -> candidates.stream()
                        .max(Comparator.comparingLong(
                                candidate -> candidate.line().filled().count()))
                        .filter(widest -> widest.score() == 0))
                .orElseThrow(() -> new Refusal(Map.of("line 1, column 1", "fault.csv.header|1|1")));
    }

    /** Returns the columns, each with the meaning that it would have on its own. */
    private List<Column> sample() {
        List<CsvLine> rows = new ArrayList<>();
        int width = Math.min(headings().cells().size(), MAX_COLUMNS);
        new Faults()
                .unless(headings().cells().stream().skip(width).allMatch(String::isBlank), "file", "fault.csv.columns")
                .refuse();
        read(new LineErrors(), line -> {
            rows.add(new CsvLine(
                    line.number(), line.cells().stream().limit(width).toList()));
            return rows.size() < SAMPLE_ROWS;
        });
        List<Column> found = new ArrayList<>();
        for (int number : IntStream.rangeClosed(1, width).toArray()) {
            String title = headings().cell(number);
            List<String> samples = rows.stream()
                    .map(row -> row.cell(number))
                    .filter(cell -> !cell.isEmpty())
                    .distinct()
                    .toList();
            Heading heading = Heading.of(title);
            ColumnMeaning guess = contradicts(samples, heading, title) ? ColumnMeaning.IGNORED : heading.meaning();
            if (!title.isEmpty() || !samples.isEmpty()) {
                found.add(new Column(number, title, samples, guess, !heading.certain()));
            }
        }
        return found;
    }

    /** "Member" may hold numbers or yes and no, and 성 means both surname and sex. */
    private static boolean contradicts(List<String> samples, Heading heading, String title) {
        if (heading.meaning() == ColumnMeaning.NAME && !heading.certain()) {
            return samples.stream().allMatch(NOT_A_NAME.asMatchPredicate());
        }
        return title.equals("성") && samples.stream().allMatch(GENDER.asMatchPredicate());
    }

    private static List<Column> guess(List<Column> columns) {
        Set<ColumnMeaning> taken = EnumSet.noneOf(ColumnMeaning.class);
        columns.stream().filter(column -> !column.doubtful()).forEach(column -> taken.add(column.guess()));
        if (taken.contains(ColumnMeaning.FIRST_NAME)) {
            taken.add(ColumnMeaning.NAME);
        }
        boolean hasVisits = columns.stream().anyMatch(column -> column.guess() == ColumnMeaning.VISITS);
        List<Column> guessed = new ArrayList<>();
        for (Column column : columns) {
            boolean dropped =
                    (column.doubtful() && column.guess() != ColumnMeaning.STATUS && !taken.add(column.guess()))
                            || (LIMITS.contains(column.guess()) && !hasVisits);
            guessed.add(
                    dropped || column.guess() == ColumnMeaning.IGNORED
                            ? new Column(
                                    column.number(), column.heading(), column.samples(), ColumnMeaning.IGNORED, false)
                            : column);
        }
        return guessed;
    }
}
