package dev.bookpost.persistence.jdbc;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Asks connection pools what JDBC cannot. It uses reflection, because the library depends on none of them. */
@NullMarked
final class Pools {

    /** The chains of getters that lead to the size: those of HikariCP; Druid and Tomcat; DBCP; and Agroal. */
    private static final List<List<String>> SIZE_GETTERS = List.of(
            List.of("getMaximumPoolSize"),
            List.of("getMaxActive"),
            List.of("getMaxTotal"),
            List.of("getConfiguration", "connectionPoolConfiguration", "maxSize"));

    private static final int ASSUMED_SIZE = 20;

    private Pools() {}

    /** Looks behind Spring's wrappers. */
    static Object behind(Object dataSource) {
        return read(dataSource, "getTargetDataSource").map(Pools::behind).orElse(dataSource);
    }

    /** Returns the most connections that the pool opens, or a usual size if it does not say. */
    static int sizeOf(Object pool) {
        return SIZE_GETTERS.stream()
                .map(getters -> follow(pool, getters).orElse(null) instanceof Integer size ? size : 0)
                .filter(size -> size > 0)
                .findFirst()
                .orElse(ASSUMED_SIZE);
    }

    private static Optional<Object> follow(Object start, List<String> getters) {
        Optional<Object> value = Optional.of(start);
        for (String getter : getters) {
            value = value.flatMap(target -> read(target, getter));
        }
        return value;
    }

    /** Agroal's settings have anonymous classes, whose methods can be called only through their interfaces. */
    static Optional<Object> read(Object target, String getter) {
        return Stream.concat(
                        Stream.of(target.getClass()),
                        Stream.of(target.getClass().getInterfaces()))
                .flatMap(type -> readAs(type, target, getter).stream())
                .findFirst();
    }

    private static Optional<Object> readAs(Class<?> type, Object target, String getter) {
        try {
            return Optional.ofNullable(type.getMethod(getter).invoke(target));
        } catch (ReflectiveOperationException | RuntimeException notThisKind) {
            return Optional.empty();
        }
    }
}
