package dev.bookpost.tests.architecture;

/** Tells the booking service's classes from the outbox's, for the architecture rules. */
public final class BookingCode {
    /** A regular expression for whole class names. It covers every feature but the outbox, so a new one needs no entry. */
    public static final String CLASS_NAMES = String.join(
            "|",
            ".*[.](booking|member|studio)[.].*",
            "dev[.]bookpost[.](domain|application)[.](?!outbox[.])[a-z]+[.].*",
            ".*[.]generated[.].*[.](Booking|Member|Resource|Studio).*");

    private BookingCode() {}
}
