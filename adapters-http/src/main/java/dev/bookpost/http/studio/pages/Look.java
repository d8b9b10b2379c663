package dev.bookpost.http.studio.pages;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.CalledOff;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** How people see the state of a booking or mail: a colour and an icon, and words that the catalogue has. */
public enum Look {
    CONFIRMED("ok", "ok"), PAST("off", "clock"), WAITING("wait", "clock"), UNPROVED("wait", "mail"),
    OFFERED("wait", "clock"), CLOSED("bad", "alert"), DROPPED("bad", "alert"),
    FAILED("bad", "x"), CANCELLED("off", "x"),

    SENT("ok", "ok"), ON_ITS_WAY("off", "mail"), LATER("off", "clock"), REFUSED("bad", "alert"), NOT_SENT("off", "x"),
    MAYBE_SENT("wait", "alert");

    private static final Set<Reason> BY_MAILBOX =
            EnumSet.of(Reason.REFUSED, Reason.NO_SUCH_ADDRESS, Reason.ATTEMPTS, Reason.SUPPRESSED);

    public final String tone;
    public final String icon;

    Look(String tone, String icon) {
        this.tone = tone;
        this.icon = icon;
    }

    public boolean isCalledOff() {
        return this == CLOSED || this == DROPPED;
    }

    /** @param waitsForAddress if it waits: for the member, not for the studio */
    public static Look of(Booking booking, Instant now, boolean waitsForAddress) {
        if (booking.details().offered() && booking.state().holdUntil() != null) {
            return OFFERED;
        }
        return switch (booking.state().status()) {
            case CONFIRMED -> booking.isAhead(now) ? CONFIRMED : PAST;
            case PENDING -> waitsForAddress ? UNPROVED : WAITING;
            case FAILED -> FAILED;
            case CANCELLED -> CANCELLED;
        };
    }

    public static Look of(TrackedMail mail, Instant now) {
        return switch (mail.state()) {
            case PENDING -> mail.attempts() == 0 && mail.nextAttemptAt().isAfter(now) ? LATER : ON_ITS_WAY;
            case SENDING, PUBLISHED -> ON_ITS_WAY;
            case SENT -> mail.bounced() ? REFUSED : SENT;
            case DEAD, DISCARDED -> BY_MAILBOX.contains(mail.reason()) && !fellSilent(mail) ? REFUSED : unsent(mail);
            case WITHDRAWN, EXPIRED -> unsent(mail);
        };
    }

    /** An email is uncertain after an attempt without a reply, and after a restore. */
    private static Look unsent(TrackedMail mail) {
        return mail.uncertain() ? MAYBE_SENT : NOT_SENT;
    }

    private static boolean fellSilent(TrackedMail mail) {
        return !mail.log().isEmpty() && mail.log().getLast().code() == 0;
    }

    /** Also tells whether the booking is called off. Takes whether it waits for its member's address. */
    public static Look of(Booking booking, Resource resource, Instant now, BooleanSupplier unproved) {
        return CalledOff.of(booking, resource, now)
                .filter(calledOff -> booking.isAhead(now))
                .map(calledOff -> calledOff.cause() == CalledOff.Cause.CLOSED ? CLOSED : DROPPED)
                .orElseGet(() -> of(booking, now, unproved.getAsBoolean()));
    }
}
