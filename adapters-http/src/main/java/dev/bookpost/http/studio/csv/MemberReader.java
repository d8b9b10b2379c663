package dev.bookpost.http.studio.csv;

import dev.bookpost.application.studio.importing.ImportFile;
import dev.bookpost.application.studio.importing.ImportLine;
import dev.bookpost.application.studio.importing.LineErrors;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.text.Typed;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates the rows of a member list, given the meaning of each column.
 *
 * <p>Of several phone columns, the first filled one is used, mobile first. Empty cells keep the saved value. A file
 * without names can only update members by address.
 *
 * <p>A phone number can have 100 characters, and {@code 1012345678} gets its leading zero back. A masked number, name
 * or address is an error. Visits can be written as {@code 7}, {@code 7.0}, {@code 7,00} or {@code 1,000}.
 */
@NullMarked
public final class MemberReader {
    private static final int MAX_ROWS = 50_000;
    private static final int MAX_TEXT = 100;

    private static final Pattern BLANK = Pattern.compile("\\p{Pd}?");
    private static final Pattern ROUNDED_NUMBER = Pattern.compile("(?i)\\d([.,]\\d+)?e\\+?\\d+");
    private static final Pattern MASKED_NUMBER = Pattern.compile("(?i)[*＊●•○x]{3}|[*＊●•○]{2}");
    private static final Pattern MASKED_TEXT = Pattern.compile("[\\p{L}\\d][*＊●○]{2}|\\p{IsHangul}[*＊●○]\\p{IsHangul}");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("(\\d{7,})[.,]00?");
    private static final Pattern KOREAN_MOBILE_WITHOUT_ZERO = Pattern.compile("10\\d{8}");
    private static final Pattern FOOTER = Pattern.compile(
            "(?i)(sub|grand )?totals?\\b.*|sum|(합계|총계|소계|총\\s*\\d).*|[#*※].*|.*:.*|[\\P{L}&&[^?\ufffd]]+");
    private static final Pattern SECTION = Pattern.compile("(?i)^[\\[<【■□▶●◆]|\\d:\\d\\d|\\d ?(am|pm)\\b|\\d시"
            + "|\\b((mon|tues|wednes|thurs|fri|satur|sun|week)days?|weekends?|mornings?|afternoons?|evenings?|class(es)?"
            + "|group|beginners?|intermediate|advanced|members)\\b|\\bmon\\W+wed|\\btue\\W+thu"
            + "|(오전|오후|저녁|새벽|주말|평일|초급|중급|고급|기초|성인|키즈|[a-z\\d]) ?반|요일|수업|클래스|그룹|^(월수금|화목|화목토)( |반|$)");
    private static final Pattern ENGLISH = Pattern.compile("(?i)en([-_]\\w+)?|english|영어");
    private static final Pattern KOREAN = Pattern.compile("(?i)ko([-_]\\w+)?|korean|한국어");

    /**
     * The cells that are imported. Other cells are not kept, so that a wide file needs no more memory than a narrow one.
     *
     * @param lone the text of a row that has one filled cell, or none that is imported; otherwise empty
     */
    private record Row(
            long number, Map<ColumnMeaning, String> cells, int phoneColumn, String lone, boolean extra, String doubt) {
        String get(ColumnMeaning meaning) {
            return cells.getOrDefault(meaning, "");
        }
    }

    private final LineErrors errors = new LineErrors();
    private final CsvTable table;
    private final Map<ColumnMeaning, Integer> columns = new EnumMap<>(ColumnMeaning.class);
    private final List<Integer> phoneColumns = new ArrayList<>();
    private final List<Integer> statusColumns = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final NameCells names;
    private final BalanceCells balances;
    private int loneRows;

    /** Reads the file as its headings suggest. */
    public MemberReader(CsvTable table) {
        this(table, table.guesses(), false);
    }

    /** Reads the file with the meanings, by column number, that the user has seen. */
    public MemberReader(CsvTable table, Map<Integer, ColumnMeaning> meanings) {
        this(table, meanings, true);
    }

    private MemberReader(CsvTable table, Map<Integer, ColumnMeaning> meanings, boolean reviewed) {
        this.table = table;
        assign(meanings);
        names = new NameCells(
                table.headings().cell(column(ColumnMeaning.NAME)), columns.containsKey(ColumnMeaning.FIRST_NAME));
        balances = new BalanceCells(this::column);
        for (CsvTable.Column column : table.columns()) {
            boolean decided = reviewed && meanings.containsKey(column.number());
            if (!decided && table.mayLimitPasses(column) && columns.containsKey(ColumnMeaning.VISITS)) {
                errors.add(table.headings().number(), column.number(), "fault.csv.limit", column.heading());
            }
        }
        table.read(errors, line -> {
            if (!reviewed && !columns.containsKey(ColumnMeaning.EMAIL)) {
                checkForAddress(line);
            }
            return collect(line);
        });
    }

    public Optional<DateQuestion> dateQuestion() {
        return balances.question();
    }

    /** Returns the lines, or throws a refusal that names the line and column of each error. */
    public ImportFile read(@Nullable DateOrder chosenOrder) {
        DateOrder order = balances.order(chosenOrder, errors);
        ImportFile file = new ImportFile(
                rows.stream().map(row -> toLine(row, order)).toList(),
                nameColumn(),
                column(ColumnMeaning.EMAIL),
                hasNames());
        file.checkDuplicates(errors);
        errors.refuse();
        return file;
    }

    private void assign(Map<Integer, ColumnMeaning> meanings) {
        CsvLine headings = table.headings();
        new TreeMap<>(meanings).forEach((number, meaning) -> {
            if (meaning == ColumnMeaning.PHONE) {
                phoneColumns.add(number);
            } else if (meaning == ColumnMeaning.STATUS) {
                statusColumns.add(number);
            } else if (meaning != ColumnMeaning.IGNORED && columns.putIfAbsent(meaning, number) != null) {
                errors.add(headings.number(), number, "fault.csv.twice", column(meaning));
            }
        });
        phoneColumns.sort(Comparator.comparingInt(number -> Heading.phoneRank(headings.cell(number))));
        if (!hasNames() && !columns.containsKey(ColumnMeaning.EMAIL)) {
            errors.add(headings.number(), 1, "fault.csv.header", "");
        }
        errors.refuse();
    }

    /** Without this, an unknown heading would silently turn everyone into a member without an address. */
    private void checkForAddress(CsvLine line) {
        for (int index = 0; index < line.cells().size(); index++) {
            if (CsvTable.isAddress(line.cells().get(index))) {
                errors.add(table.headings().number(), index + 1, "fault.csv.unlabelled", "");
            }
        }
    }

    private boolean collect(CsvLine line) {
        if (rows.size() == MAX_ROWS) {
            errors.add(line.number(), 1, "fault.csv.rows", "");
            errors.refuse();
        }
        Map<ColumnMeaning, String> cells = new EnumMap<>(ColumnMeaning.class);
        columns.forEach((meaning, number) -> cells.put(meaning, line.cell(number)));
        int phoneColumn = phoneColumns.stream()
                .filter(number -> line.cell(number).chars().anyMatch(c -> Character.isLetterOrDigit(c) || c == '#'))
                .findFirst()
                .orElse(0);
        cells.put(ColumnMeaning.PHONE, line.cell(phoneColumn));
        cells.values().removeIf(BLANK.asMatchPredicate());
        String lone = cells.isEmpty() || line.filled().count() == 1
                ? Typed.line("%.100s".formatted(line.filled().findFirst().orElseThrow()), MAX_TEXT)
                        .orElse("")
                : "";
        String objection = cells.isEmpty() ? "" : quote(line, statusColumns.stream(), PassLimits::rulesOut);
        if (!objection.isEmpty()) {
            cells.put(ColumnMeaning.STATUS, objection);
        }
        boolean extra =
                !line.cells().stream().skip(table.headings().cells().size()).allMatch(String::isBlank);
        Row row = new Row(line.number(), cells, phoneColumn, lone, extra, doubt(line));
        names.survey(row.get(ColumnMeaning.NAME), row.get(ColumnMeaning.LAST_NAME));
        balances.survey(row.number(), row::get);
        loneRows += lone.isEmpty() ? 0 : 1;
        return rows.add(row);
    }

    /** A list without a status column often has "(refunded)" beside the name or phone number. */
    private String doubt(CsvLine line) {
        String status = quote(line, statusColumns.stream(), PassLimits::castsDoubt);
        Stream<Integer> personal = Stream.concat(
                Stream.of(ColumnMeaning.NAME, ColumnMeaning.FIRST_NAME, ColumnMeaning.LAST_NAME)
                        .map(this::column),
                phoneColumns.stream());
        return status.isEmpty()
                ? quote(line, personal, (heading, cell) -> PassLimits.mentionsEndBesideName(cell))
                : status;
    }

    /** Returns the first cell of these columns that passes a test, with its heading, or an empty string. */
    private String quote(CsvLine line, Stream<Integer> numbers, BiPredicate<String, String> test) {
        CsvLine headings = table.headings();
        return numbers.filter(number -> test.test(headings.cell(number), line.cell(number)))
                .findFirst()
                .map(number -> headings.cell(number) + ": " + line.cell(number))
                .orElse("");
    }

    private ImportLine toLine(Row row, DateOrder order) {
        long number = row.number();
        if (row.extra()) {
            errors.add(number, table.headings().cells().size() + 1, "fault.csv.extra", "");
        }
        if (row.cells().isEmpty()
                || (SECTION.matcher(row.lone()).find() && !row.lone().contains("@"))) {
            return new ImportLine(number, ImportLine.LineType.HEADING, row.lone(), null, "", null, List.of(), "");
        }
        String name = names.join(
                row.get(ColumnMeaning.NAME), row.get(ColumnMeaning.FIRST_NAME), row.get(ColumnMeaning.LAST_NAME));
        refuseMasked(row, name);
        EmailAddress email = email(row);
        if (name.length() > MAX_TEXT) {
            errors.add(number, nameColumn(), "fault.csv.name", "");
        } else if (email == null && FOOTER.matcher(name).matches()) {
            errors.add(number, nameColumn(), "fault.csv.footer", name);
        }
        boolean standsOut = !row.lone().isEmpty() && !name.isEmpty() && 2 * loneRows <= rows.size();
        return new ImportLine(
                number,
                standsOut ? ImportLine.LineType.NAME_ONLY : ImportLine.LineType.PERSON,
                name,
                email,
                phone(row),
                locale(row),
                balances.read(number, row::get, order, errors),
                row.doubt());
    }

    /** Some programs export 010-****-2222 or 김*수 unless the user has a special permission. */
    private void refuseMasked(Row row, String name) {
        if (MASKED_TEXT.matcher(name).find()) {
            errors.add(row.number(), nameColumn(), "fault.csv.masked", name);
        }
        if (MASKED_TEXT.matcher(row.get(ColumnMeaning.EMAIL)).find()) {
            errors.add(row.number(), column(ColumnMeaning.EMAIL), "fault.csv.masked", row.get(ColumnMeaning.EMAIL));
        }
        if (MASKED_NUMBER.matcher(row.get(ColumnMeaning.PHONE)).find()) {
            errors.add(row.number(), row.phoneColumn(), "fault.csv.masked", row.get(ColumnMeaning.PHONE));
        }
    }

    private @Nullable EmailAddress email(Row row) {
        String text = first(row.get(ColumnMeaning.EMAIL));
        if (text.isEmpty()) {
            return null;
        }
        Optional<EmailAddress> address = Member.parseAddress(text);
        if (address.isEmpty()) {
            errors.add(row.number(), column(ColumnMeaning.EMAIL), "fault.csv.email", text);
        }
        return address.orElse(null);
    }

    /** Undoes what a spreadsheet does to a phone number that it takes for a number, where that is possible. */
    private String phone(Row row) {
        String text = first(row.get(ColumnMeaning.PHONE));
        if (text.length() > MAX_TEXT) {
            errors.add(row.number(), row.phoneColumn(), "fault.csv.phone.long", "");
        } else if (ROUNDED_NUMBER.matcher(text).matches()) {
            errors.add(row.number(), row.phoneColumn(), "fault.csv.phone", text);
        }
        Matcher whole = WHOLE_NUMBER.matcher(text);
        String number = whole.matches() ? whole.group(1) : text;
        return KOREAN_MOBILE_WITHOUT_ZERO.matcher(number).matches() ? "0" + number : number;
    }

    /** Google Contacts puts several addresses or numbers in one cell. */
    private static String first(String cell) {
        return cell.split(":::", 2)[0].strip();
    }

    private @Nullable Locale locale(Row row) {
        String text = Normalizer.normalize(row.get(ColumnMeaning.LANGUAGE), Normalizer.Form.NFKC);
        if (KOREAN.matcher(text).matches()) {
            return Locale.KOREAN;
        }
        if (ENGLISH.matcher(text).matches()) {
            return Locale.ENGLISH;
        }
        if (!text.isEmpty()) {
            errors.add(row.number(), column(ColumnMeaning.LANGUAGE), "fault.csv.language", text);
        }
        return null;
    }

    private int column(ColumnMeaning meaning) {
        return columns.getOrDefault(meaning, 0);
    }

    private boolean hasNames() {
        return columns.containsKey(ColumnMeaning.NAME) || columns.containsKey(ColumnMeaning.FIRST_NAME);
    }

    private int nameColumn() {
        return columns.getOrDefault(ColumnMeaning.NAME, columns.getOrDefault(ColumnMeaning.FIRST_NAME, 1));
    }
}
