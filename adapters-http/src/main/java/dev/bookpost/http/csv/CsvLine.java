package dev.bookpost.http.csv;

import dev.bookpost.application.directory.ImportErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.NullMarked;

/** One record of a CSV file and the line on which it starts. */
@NullMarked
record CsvLine(long number, List<String> cells) {
    /** Passes each record that is not blank to the reader, until it returns false. */
    static void read(String text, char delimiter, ImportErrors errors, Predicate<CsvLine> reader) {
        CSVFormat format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(delimiter)
                .setIgnoreEmptyLines(false)
                .setIgnoreSurroundingSpaces(true)
                .get();
        long number = 1;
        try (CSVParser parser = CSVParser.parse(text, format)) {
            for (CSVRecord record : parser) {
                if (!record.stream().allMatch(String::isBlank) && !reader.test(new CsvLine(number, record.toList()))) {
                    return;
                }
                number = parser.getCurrentLineNumber() + 1;
            }
        } catch (IOException | UncheckedIOException e) {
            errors.add(number, 1, "fault.csv.quotes", "");
        }
    }
}
