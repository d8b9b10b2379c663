package dev.bookpost.application.studio.booking;

import dev.bookpost.domain.studio.refusal.Refusal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Who wants a booking to be cancelled or moved, and what they have agreed to.
 *
 * @param memberAsked staff act at the member's request, so her deadline applies
 * @param excused the member is not charged even if it is late
 * @param lateDates how many dates may count as late. A page sends the number that it showed, so that it never charges more
 */
@NullMarked
public record ChangeConsent(boolean memberAsked, boolean excused, int lateDates) {
    /** The field of the refusal that asks again. Its fault ends with the number of dates that would be late. */
    public static final String FIELD = "lateDates";

    /** Accepts whatever the change costs. */
    public static ChangeConsent of(boolean memberAsked) {
        return new ChangeConsent(memberAsked, false, Integer.MAX_VALUE);
    }

    /** Refuses a change that would be late for more dates than were agreed to. */
    public void check(long late) {
        if (late > lateDates && !excused) {
            String fault = (late == 1 ? "fault.late|" : "fault.late.dates|") + late;
            throw new Refusal(Refusal.Code.WRONG_STATE, Map.of(FIELD, fault), List.of());
        }
    }
}
