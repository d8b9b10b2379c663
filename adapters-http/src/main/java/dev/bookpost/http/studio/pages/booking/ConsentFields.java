package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.http.studio.pages.Form;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The fields of the forms that cancel or move a booking: who asked for it, and how many dates the page showed as late. */
@NullMarked
public record ConsentFields(Form form) {
    private static final String ASKED = "memberAsked";

    /** A post without these fields is the sender's own change, whatever it costs. */
    ChangeConsent read() {
        return new ChangeConsent(
                form.has(ASKED),
                form.typed(ASKED).equals("free") && form.page().runsDesk(),
                form.has(ChangeConsent.FIELD) ? form.count(ChangeConsent.FIELD) : Integer.MAX_VALUE);
    }

    /** Returns why the form came back although nothing was wrong with it, or null. */
    public @Nullable String question() {
        return form.fault(ChangeConsent.FIELD);
    }

    /** Returns how many dates the page says are late: those that the question names, or else the booking's own. */
    public int lateDates(boolean isLate) {
        String fault = form.faults().get(ChangeConsent.FIELD);
        if (fault != null) {
            return Integer.parseInt(fault.substring(fault.indexOf('|') + 1));
        }
        return isLate ? 1 : 0;
    }

    /** Whether a form that came back had this answer to who asked. The studio's is empty. */
    public boolean isChosen(String value) {
        return form.fields().containsKey(ASKED) && form.typed(ASKED).equals(value);
    }
}
