package dev.bookpost.http.studio.pages.demo;

import dev.bookpost.application.studio.demo.Progress;
import dev.bookpost.application.studio.demo.Step;
import dev.bookpost.application.studio.demo.Tour;
import dev.bookpost.http.studio.pages.Page;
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
public record TourPage(Page page, List<Progress> done) {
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
    public @Nullable Progress resultOf(Step failure) {
        return page.tour().progress(failure).orElse(null);
    }

    public boolean isFinished() {
        return done.size() == Step.tour().size();
    }

    public Step next() {
        return isFinished() ? Step.BOOK : Step.tour().get(done.size());
    }
}
