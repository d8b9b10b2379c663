package dev.bookpost.application.studio.importing;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an import does, or would do, with each person in a file.
 *
 * @param unusablePasses how many of the new passes no booking would use, because nothing that they cover requires a pass
 */
@NullMarked
public record ImportPlan(List<Entry> entries, int lines, int unusablePasses) {

    /** What happens to a person's account. */
    public enum Status {
        CREATED,
        UPDATED,
        UNCHANGED,
        SKIPPED
    }

    /**
     * One person, at their first line. For a new person, before and after are the same.
     *
     * @param notes catalogue keys with their arguments, for everything that is not imported as the file has it
     * @param passQuestions the lines whose pass staff can add or leave out
     * @param familyAddress the address on their line, if a relative keeps it
     */
    public record Entry(
            long line,
            Status status,
            Member before,
            Member after,
            List<Pass> passes,
            List<String> notes,
            ImportChoices.@Nullable Question question,
            List<ImportLine> passQuestions,
            @Nullable EmailAddress familyAddress) {}

    public List<Entry> with(Status status) {
        return entries.stream().filter(entry -> entry.status() == status).toList();
    }

    public List<Member> created() {
        return with(Status.CREATED).stream().map(Entry::after).toList();
    }

    public List<Pass> passes() {
        return entries.stream().flatMap(entry -> entry.passes().stream()).toList();
    }

    /** Counts the lines that neither add nor change a member. */
    public int unchanged() {
        return lines - with(Status.CREATED).size() - with(Status.UPDATED).size();
    }
}
