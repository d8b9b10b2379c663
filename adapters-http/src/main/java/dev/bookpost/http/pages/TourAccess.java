package dev.bookpost.http.pages;

import dev.bookpost.application.demo.internal.Tour;
import io.javalin.http.Context;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Remembers, for one request, that its browser may use the demo's tour. */
@NullMarked
final class TourAccess {

    private static final String ADMITTED = TourAccess.class.getName();

    private TourAccess() {}

    static void admit(Context ctx, @Nullable Tour tour) {
        ctx.attribute(ADMITTED, tour);
    }

    /** Returns null unless this browser may use the tour. */
    static @Nullable Tour tourOf(Context ctx) {
        return ctx.attribute(ADMITTED);
    }
}
