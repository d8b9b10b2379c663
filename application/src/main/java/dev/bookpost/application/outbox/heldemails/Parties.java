package dev.bookpost.application.outbox.heldemails;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * An inclusive range of party numbers, whose emails one query wakes. For example, 0 to {@code FIRST_BULK - 1} covers
 * every sender's urgent emails.
 */
@NullMarked
record Parties(int first, int last) {
    /** A sender's bulk party is its urgent party plus this, so all bulk parties come after the others. */
    static final int FIRST_BULK = 1 << 30;

    static Parties only(int party) {
        return new Parties(party, party);
    }

    boolean contains(int party) {
        return first <= party && party <= last;
    }

    /** Returns the ranges on either side of a party that is in this range. */
    List<Parties> without(int party) {
        List<Parties> rest = new ArrayList<>();
        if (first < party) {
            rest.add(new Parties(first, party - 1));
        }
        if (party < last) {
            rest.add(new Parties(party + 1, last));
        }
        return rest;
    }

    boolean isBulk() {
        return first >= FIRST_BULK;
    }
}
