package dev.bookpost.application.directory.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The lines of a member list, with the column numbers to name in errors. */
@NullMarked
public record ImportFile(List<ImportLine> lines, int nameColumn, int emailColumn) {

    /** Adds the errors that only show when lines are compared with each other. */
    public void checkDuplicates(LineErrors errors) {
        people(line -> line.kind() != ImportLine.Kind.HEADING, errors);
    }

    /** Groups the lines that describe the same person, and reports those that might be different people. */
    Collection<List<ImportLine>> people(Predicate<ImportLine> included, LineErrors errors) {
        Map<String, List<ImportLine>> people = new LinkedHashMap<>();
        for (ImportLine line : lines.stream().filter(included).toList()) {
            String key =
                    line.email() == null ? line.identity() : line.email().value() + " " + PersonText.key(line.name());
            List<ImportLine> same = people.computeIfAbsent(key, unused -> new ArrayList<>(1));
            if (same.isEmpty()) {
                same.add(line);
            } else if (!line.identity().equals(same.getFirst().identity())) {
                errors.add(
                        line.number(),
                        emailColumn,
                        "fault.csv.shared",
                        same.getFirst().number());
            } else if (line.email() == null && line.phone().isEmpty()) {
                errors.add(line.number(), nameColumn, "fault.csv.namesake", line.name());
            } else {
                same.add(line);
            }
        }
        return people.values();
    }
}
