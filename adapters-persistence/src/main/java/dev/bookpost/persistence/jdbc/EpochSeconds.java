package dev.bookpost.persistence.jdbc;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Passes a list of times to PostgreSQL in one parameter. */
@NullMarked
public final class EpochSeconds {

    private EpochSeconds() {}

    /** Returns text to cast to {@code bigint[]}, such as <code>{1800000000,1800003600}</code>. Times are rounded down. */
    public static <T> String array(List<T> values, Function<T, Instant> time) {
        return values.stream()
                .map(value -> Long.toString(time.apply(value).getEpochSecond()))
                .collect(Collectors.joining(",", "{", "}"));
    }
}
