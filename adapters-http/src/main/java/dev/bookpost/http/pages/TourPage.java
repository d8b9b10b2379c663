package dev.bookpost.http.pages;

import dev.bookpost.application.demo.internal.Progress;
import dev.bookpost.application.demo.internal.Step;
import dev.bookpost.application.demo.internal.Tour;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The tour's own page.
 *
 * @param done the steps that are finished, up to the first that is not
 */
@NullMarked
record TourPage(Page page, List<Progress> done) {
    static TourPage of(Tour tour, Page page) {
        return new TourPage(
                page,
                Step.tour().stream()
                        .map(step -> tour.progress(step).filter(Progress::isDone))
                        .takeWhile(Optional::isPresent)
                        .flatMap(Optional::stream)
                        .toList());
    }

    /** Returns null if this failure has not been tried. */
    @Nullable
    Progress resultOf(Step failure) {
        return page.tour().progress(failure).orElse(null);
    }

    boolean isFinished() {
        return done.size() == Step.tour().size();
    }

    Step next() {
        return isFinished() ? Step.BOOK : Step.tour().get(done.size());
    }
}
