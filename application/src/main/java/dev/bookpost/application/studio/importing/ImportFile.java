package dev.bookpost.application.studio.importing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The lines of a member list, with the column numbers to name in errors, and whether it has a column of names. */
@NullMarked
public record ImportFile(List<ImportLine> lines, int nameColumn, int emailColumn, boolean hasNames) {

    /** Adds the errors that only show when lines are compared with each other. */
    public void checkDuplicates(LineErrors errors) {
        people(line -> line.kind() != ImportLine.LineType.HEADING, ImportLine::name, errors);
    }

    /** Reports that a line needs a name: once for the whole file if no column is read as the name. */
    void reportMissingName(ImportLine line, LineErrors errors) {
        if (hasNames) {
            errors.add(line.number(), nameColumn, "fault.csv.name", "");
        } else {
            errors.add(1, nameColumn, "fault.csv.nameless", "");
        }
    }

    /** Groups the lines that describe the same person, and reports those that might be different people. */
    Collection<List<ImportLine>> people(
            Predicate<ImportLine> included, Function<ImportLine, String> spelling, LineErrors errors) {
        List<List<ImportLine>> people = new ArrayList<>();
        Map<String, List<ImportLine>> byAddress = new HashMap<>();
        PersonIndex<List<ImportLine>> byPhone = new PersonIndex<>();
        for (ImportLine line : lines.stream().filter(included).toList()) {
            List<ImportLine> same = line.email() == null
                    ? withSamePhone(line, byPhone)
                    : byAddress.computeIfAbsent(
                            line.email().value() + " " + PersonText.key(spelling.apply(line)), _ -> new ArrayList<>(1));
            if (same.isEmpty()) {
                people.add(same);
                same.add(line);
            } else if (isRepeat(line, same.getFirst(), errors)) {
                same.add(line);
            }
        }
        return people;
    }

    private static List<ImportLine> withSamePhone(ImportLine line, PersonIndex<List<ImportLine>> people) {
        List<List<ImportLine>> found = people.find(line);
        if (!found.isEmpty()) {
            return found.getFirst();
        }
        List<ImportLine> person = new ArrayList<>(1);
        people.add(line.name(), line.phone(), person);
        return person;
    }

    private boolean isRepeat(ImportLine line, ImportLine first, LineErrors errors) {
        boolean samePhone = PersonText.sameNumber(line.phone(), first.phone());
        if (samePhone && (line.email() != null || !line.phone().isEmpty())) {
            return true;
        }
        if (!hasNames) {
            reportMissingName(line, errors);
        } else if (samePhone) {
            errors.add(line.number(), nameColumn, "fault.csv.namesake", line.name());
        } else {
            errors.add(line.number(), emailColumn, "fault.csv.shared", first.number());
        }
        return false;
    }
}
