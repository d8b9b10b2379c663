package dev.bookpost.application.series.internal;

import dev.bookpost.application.booking.internal.BookingView;
import dev.bookpost.application.series.WeeklySeries;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A new series, with a view of each of its bookings. */
@NullMarked
public record SeriesResult(WeeklySeries.BookedSeries series, List<BookingView> views) {}
