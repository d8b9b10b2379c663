package dev.bookpost.http.studio.csv;

import dev.bookpost.application.studio.importing.LineErrors;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.http.outbox.console.list.SpreadsheetText;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.NullMarked;

/** One record of a CSV file and the line on which it starts. */
@NullMarked
record CsvLine(long number, List<String> cells) {
    static final int MAX_LENGTH = 64 * 1024;
    private static final int MAX_CELL = 300;

    /** Passes each record that is not blank to the reader, until it returns false. */
    static void read(String text, char delimiter, LineErrors errors, Predicate<CsvLine> reader) {
        CSVFormat format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(delimiter)
                .setIgnoreEmptyLines(false)
                .setIgnoreSurroundingSpaces(true)
                .get();
        long number = 1;
        RecordReader input = new RecordReader(text);
        try (CSVParser parser = CSVParser.parse(input, format)) {
            for (CSVRecord record : parser) {
                input.allowance = MAX_LENGTH;
                if (!record.stream().allMatch(String::isBlank) && !reader.test(new CsvLine(number, record.toList()))) {
                    return;
                }
                number = parser.getCurrentLineNumber() + 1;
            }
        } catch (IOException | UncheckedIOException e) {
            errors.add(number, 1, input.allowance < 0 ? "fault.csv.record" : "fault.csv.quotes", "");
        }
    }

    /** Returns the cell in a column, counting from 1, as one trimmed line. It is empty if there is no such column. */
    String cell(int column) {
        if (column == 0 || column > cells.size()) {
            return "";
        }
        String text = SpreadsheetText.unescape(cells.get(column - 1));
        // An overlong value is passed on, so that its column's own check reports it.
        return text.length() > MAX_CELL ? text : Typed.line(text, MAX_CELL).orElse("");
    }

    Stream<String> filled() {
        return cells.stream().filter(cell -> !cell.isBlank());
    }

    /** Stops the parser before it has collected an oversized record, which quoted line breaks can make of short lines. */
    private static final class RecordReader extends StringReader {
        private int allowance = MAX_LENGTH;

        RecordReader(String text) {
            super(text);
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            if (allowance < 0) {
                throw new IOException("The record is too long");
            }
            int count = super.read(buffer, offset, length);
            allowance -= Math.max(0, count);
            return count;
        }
    }
}
