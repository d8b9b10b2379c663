package dev.bookpost.http.csv;

import org.jspecify.annotations.NullMarked;

/** The member fields that a list can hold. Imports no longer use this type; it remains for compatibility. */
@NullMarked
public enum MemberColumn {
    NAME,
    FIRST_NAME,
    LAST_NAME,
    EMAIL,
    PHONE,
    LANGUAGE
}
