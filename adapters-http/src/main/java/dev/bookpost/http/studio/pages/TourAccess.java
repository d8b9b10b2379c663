package dev.bookpost.http.studio.pages;

import dev.bookpost.application.studio.demo.Tour;
import io.javalin.http.Context;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Remembers, for one request, that its browser may use the demo's tour. */
@NullMarked
public final class TourAccess {

    private static final String ADMITTED = TourAccess.class.getName();

    private TourAccess() {}

    public static void admit(Context ctx, @Nullable Tour tour) {
        ctx.attribute(ADMITTED, tour);
    }

    /** Returns null unless this browser may use the tour. */
    public static @Nullable Tour tourOf(Context ctx) {
        return ctx.attribute(ADMITTED);
    }
}
