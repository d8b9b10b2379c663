package dev.bookpost.http.studio.csv;

import org.jspecify.annotations.NullMarked;

/** The order of the parts in a date such as 03/04/27. */
@NullMarked
public enum DateOrder {
    DAY_FIRST,
    MONTH_FIRST,
    YEAR_FIRST
}
