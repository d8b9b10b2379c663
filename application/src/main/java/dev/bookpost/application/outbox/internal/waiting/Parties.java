package dev.bookpost.application.outbox.internal.waiting;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** An inclusive range of party numbers. */
@NullMarked
record Parties(int first, int last) {
    /** The parties of bulk emails come after all others. */
    static final int FIRST_BULK = 1 << 30;

    static Parties only(int party) {
        return new Parties(party, party);
    }

    boolean contains(int party) {
        return first <= party && party <= last;
    }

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
