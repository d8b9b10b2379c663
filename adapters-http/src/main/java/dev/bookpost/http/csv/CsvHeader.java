package dev.bookpost.http.csv;

import dev.bookpost.application.directory.ImportErrors;
import dev.bookpost.domain.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The heading row of a member list, which may come after title rows. */
@NullMarked
record CsvHeader(char delimiter, CsvLine line) {
    private static final int MAX_TITLE_LINES = 50;
    private static final int SAMPLE_LENGTH = 64 * 1024;
    /** Picks the row and delimiter that give the most known headings. */
    static CsvHeader find(String text) {
        String sample = text.substring(0, Math.min(text.length(), SAMPLE_LENGTH));
        List<CsvHeader> candidates = new ArrayList<>();
        for (char delimiter : List.of(',', ';', '\t')) {
            CsvLine.read(sample, delimiter, new ImportErrors(), line -> {
                candidates.add(new CsvHeader(delimiter, line));
                return line.number() <= MAX_TITLE_LINES;
            });
        }
        return candidates.stream()
                .filter(header -> header.known() > 0)
                .max(Comparator.comparingLong(CsvHeader::known))
                .orElseThrow(() -> new Refusal(Map.of("line 1, column 1", "fault.csv.header|1|1")));
    }

    private long known() {
        return line.cells().stream()
                .flatMap(cell -> MemberColumn.of(cell).stream())
                .count();
    }
    /** Returns the number of each known column, counting from 1. */
    Map<MemberColumn, Integer> columns() {
        ImportErrors errors = new ImportErrors();
        Map<MemberColumn, Integer> columns = new EnumMap<>(MemberColumn.class);
        for (int number = 1; number <= line.cells().size(); number++) {
            Optional<MemberColumn> column = MemberColumn.of(line.cells().get(number - 1));
            Integer earlier = column.isEmpty() ? null : columns.putIfAbsent(column.get(), number);
            if (earlier != null) {
                errors.add(line.number(), number, "fault.csv.twice", earlier);
            }
        }
        if (Stream.of(MemberColumn.NAME, MemberColumn.FIRST_NAME, MemberColumn.EMAIL)
                .noneMatch(columns::containsKey)) {
            errors.add(line.number(), 1, "fault.csv.header", "");
        }
        errors.refuse();
        return columns;
    }
}
