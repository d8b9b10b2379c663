package dev.bookpost.http.csv;

import dev.bookpost.application.directory.ImportErrors;
import dev.bookpost.application.directory.MemberImport;
import dev.bookpost.application.directory.MemberImport.ImportRow;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.text.Typed;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads and validates a member list as spreadsheets save it. */
@NullMarked
public final class MemberCsv {
    public static final int MAX_BYTES = 10 * 1024 * 1024;
    private static final int MAX_ROWS = 50_000;
    private static final int MAX_LINE = 64 * 1024;
    private static final int MAX_TEXT = 100;
    private static final int MAX_CELL = 300;
    private static final Pattern ROUNDED_NUMBER = Pattern.compile("(?i)\\d([.,]\\d+)?e\\+?\\d+");
    private static final Pattern FOOTER =
            Pattern.compile("(?i)(sub|grand )?totals?\\b.*|sum|(합계|총계|소계|총\\s*\\d).*|[#*※].*|.*:.*|\\P{L}+");
    private static final Pattern FULL_NAME_HEADING = Pattern.compile("(?i)full|성명|성함");
    private static final Pattern HANGUL = Pattern.compile("[가-힣]+");
    private static final Pattern ENGLISH = Pattern.compile("(?i)en([-_]\\w+)?|english|영어");
    private static final Pattern KOREAN = Pattern.compile("(?i)ko([-_]\\w+)?|korean|한국어");

    private final ImportErrors errors = new ImportErrors();
    private final List<ImportRow> rows = new ArrayList<>();
    private final CsvHeader header;
    private final Map<MemberColumn, Integer> columns;
    /** Throws a refusal that names the line and column of each error. */
    public MemberCsv(byte[] file) {
        String text = CsvEncoding.decode(file);
        new Faults()
                .unless(text.lines().allMatch(line -> line.length() <= MAX_LINE), "file", "fault.csv.long")
                .refuse();
        header = CsvHeader.find(text);
        columns = header.columns();
        CsvLine.read(text, header.delimiter(), errors, this::add);
        sheet().checkDuplicates(errors);
        errors.refuse();
    }
    /** Reads an upload, refusing one that is too large. */
    public static byte[] readLimited(InputStream upload) throws IOException {
        byte[] file = upload.readNBytes(MAX_BYTES + 1);
        if (file.length > MAX_BYTES) {
            throw tooLarge();
        }
        return file;
    }

    public static Refusal tooLarge() {
        return Refusal.because(Code.PAYLOAD_TOO_LARGE, "fault.csv.size");
    }

    public MemberImport.Sheet sheet() {
        return new MemberImport.Sheet(rows, nameColumn(), column(MemberColumn.EMAIL));
    }
    /** Returns the headings of the columns that are not imported. */
    public List<String> ignoredHeadings() {
        return header.line().cells().stream()
                .filter(cell -> !cell.isBlank() && MemberColumn.of(cell).isEmpty())
                .toList();
    }

    private boolean add(CsvLine line) {
        List<String> headings = header.line().cells();
        if (line.number() <= header.line().number() || line.cells().equals(headings)) {
            return true;
        }
        if (rows.size() == MAX_ROWS) {
            errors.add(line.number(), 1, "fault.csv.rows", "");
            return false;
        }
        if (!line.cells().stream().skip(headings.size()).allMatch(String::isBlank)) {
            errors.add(line.number(), headings.size() + 1, "fault.csv.extra", "");
        }
        ImportRow row = new ImportRow(line.number(), name(line), email(line), phone(line), locale(line));
        if (!columns.containsKey(MemberColumn.EMAIL)) {
            checkForAddress(line);
        }
        if (row.email() == null && FOOTER.matcher(row.name()).matches()) {
            errors.add(line.number(), nameColumn(), "fault.csv.footer", row.name());
        }
        rows.add(row);
        return true;
    }
    /** Without this, an unknown heading would silently turn everyone into a member without an address. */
    private void checkForAddress(CsvLine line) {
        for (int index = 0; index < line.cells().size(); index++) {
            String cell = line.cells().get(index);
            if (cell.contains("@") && EmailAddress.parse(cell).isPresent()) {
                errors.add(header.line().number(), index + 1, "fault.csv.unlabelled", "");
            }
        }
    }

    private String name(CsvLine line) {
        String name = cell(line, MemberColumn.NAME);
        String first = cell(line, MemberColumn.FIRST_NAME);
        String last = cell(line, MemberColumn.LAST_NAME);
        if (name.isEmpty() || isGivenName(name, last)) {
            String given = name.isEmpty() ? first : name;
            name = HANGUL.matcher(last + given).matches() ? last + given : (given + " " + last).strip();
        }
        if (name.length() > MAX_TEXT) {
            errors.add(line.number(), nameColumn(), "fault.csv.name", "");
        }
        return name;
    }

    /** Next to a surname column, a plain "Name" column holds the given name unless it includes the surname. */
    private boolean isGivenName(String name, String surname) {
        return !surname.isEmpty()
                && !columns.containsKey(MemberColumn.FIRST_NAME)
                && !FULL_NAME_HEADING
                        .matcher(cell(header.line(), MemberColumn.NAME))
                        .find()
                && !name.endsWith(" " + surname)
                && !name.startsWith(surname + " ");
    }

    private @Nullable EmailAddress email(CsvLine line) {
        String text = cell(line, MemberColumn.EMAIL);
        if (text.isEmpty()) {
            return null;
        }
        Optional<EmailAddress> address = Member.parseAddress(text);
        if (address.isEmpty()) {
            errors.add(line.number(), column(MemberColumn.EMAIL), "fault.csv.email", text);
        }
        return address.orElse(null);
    }

    private String phone(CsvLine line) {
        String text = cell(line, MemberColumn.PHONE);
        if (text.length() > MAX_TEXT || ROUNDED_NUMBER.matcher(text).matches()) {
            errors.add(line.number(), column(MemberColumn.PHONE), "fault.csv.phone", text);
        }
        return text;
    }

    private @Nullable Locale locale(CsvLine line) {
        String text = cell(line, MemberColumn.LANGUAGE);
        if (KOREAN.matcher(text).matches()) {
            return Locale.KOREAN;
        }
        if (ENGLISH.matcher(text).matches()) {
            return Locale.ENGLISH;
        }
        if (!text.isEmpty()) {
            errors.add(line.number(), column(MemberColumn.LANGUAGE), "fault.csv.language", text);
        }
        return null;
    }

    private String cell(CsvLine line, MemberColumn column) {
        int number = column(column);
        if (number == 0 || number > line.cells().size()) {
            return "";
        }
        String text = SpreadsheetText.unescape(line.cells().get(number - 1));
        // An overlong value is passed on, so that its column's own check reports it.
        return text.length() > MAX_CELL ? text : Typed.line(text, MAX_CELL).orElse("");
    }

    private int column(MemberColumn column) {
        return columns.getOrDefault(column, 0);
    }

    private int nameColumn() {
        return columns.getOrDefault(MemberColumn.NAME, columns.getOrDefault(MemberColumn.FIRST_NAME, 1));
    }
}
