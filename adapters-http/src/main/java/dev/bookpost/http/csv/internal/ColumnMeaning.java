package dev.bookpost.http.csv.internal;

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
    EXPIRY
}
