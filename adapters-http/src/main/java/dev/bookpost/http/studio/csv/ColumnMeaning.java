package dev.bookpost.http.studio.csv;

import org.jspecify.annotations.NullMarked;

/** What a column of a member list holds. */
@NullMarked
public enum ColumnMeaning {
    IGNORED,
    NAME,
    FIRST_NAME,
    LAST_NAME,
    EMAIL,
    PHONE,
    LANGUAGE,
    VISITS,
    EXPIRY,
    FIRST_DAY,
    /** The names of the resources that a pass is limited to. */
    RESOURCES,
    /** Whether a pass can still be used. Several columns can say so. */
    STATUS
}
