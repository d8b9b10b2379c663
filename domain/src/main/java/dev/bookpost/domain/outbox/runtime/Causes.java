package dev.bookpost.domain.outbox.runtime;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Lists the causes of a failure. The list is limited, because other people's exceptions can form a cycle. */
@NullMarked
public final class Causes {

    private static final int MAX_LENGTH = 20;

    private Causes() {}

    /** Returns the failure itself, then its cause, and so on. */
    public static List<Throwable> of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_LENGTH)
                .toList();
    }

    /** Returns the failure and its causes that have the given type. */
    public static <T extends Throwable> Stream<T> ofType(Class<T> type, Throwable failure) {
        return of(failure).stream().filter(type::isInstance).map(type::cast);
    }
}
