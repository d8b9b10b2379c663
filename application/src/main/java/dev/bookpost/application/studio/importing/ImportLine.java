package dev.bookpost.application.studio.importing;

import dev.bookpost.application.studio.pass.PassTerms;
import dev.bookpost.domain.outbox.EmailAddress;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One validated line of a member list. An empty name or phone number, or a missing locale, keeps the stored value.
 *
 * @param doubt a cell that might mean that the pass cannot be used, or an empty string
 */
@NullMarked
public record ImportLine(
        long number,
        LineType kind,
        String name,
        @Nullable EmailAddress email,
        String phone,
        @Nullable Locale locale,
        List<Balance> balances,
        String doubt) {
    /** Whether the line says that its pass cannot be used. */
    public boolean objectsToPass() {
        return balances.stream().anyMatch(balance -> !balance.objection().isEmpty());
    }

    /** Whether staff are asked if the line's pass should be added. */
    boolean asksAboutPass() {
        return (objectsToPass() || !doubt.isEmpty())
                && balances.stream().anyMatch(balance -> balance.visits() != null && balance.visits() > 0);
    }

    /** How likely the line is to describe a person. */
    public enum LineType {
        PERSON,
        /** Only the name is filled in, unlike on most other lines. It is imported unless staff skip it. */
        NAME_ONLY,
        /** It reads like a section heading or a note. It is skipped unless staff add it. */
        HEADING
    }

    /**
     * What is left of a pass.
     *
     * @param visits null if the file gives no number, as for an unlimited membership
     * @param resources the names of those that it is limited to
     * @param objection the cell that says that it cannot be used, or an empty string
     */
    public record Balance(
            @Nullable Integer visits,
            @Nullable LocalDate validFrom,
            @Nullable LocalDate validUntil,
            List<String> resources,
            String objection) {

        /** Whether it has visits that could never be used. */
        public boolean expiresBeforeStart() {
            return visits != null && visits > 0 && !PassTerms.isValidPeriod(validFrom, validUntil);
        }
    }
}
