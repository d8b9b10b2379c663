package dev.bookpost.db.schema;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A database that the library supports. */
@NullMarked
public enum DatabaseKind {
    POSTGRESQL,
    MYSQL,
    MARIADB,
    H2;

    /** Skips the 5.5.5- that MariaDB puts first for the sake of MySQL's driver. */
    private static final Pattern VERSION = Pattern.compile("(?:5\\.5\\.5-)?(\\d{1,4}(?:\\.\\d{1,4}){0,2})");

    /**
     * Takes the name and version that a driver reports, and returns nothing if they are not supported. Either driver can
     * connect to both MySQL and MariaDB.
     */
    public static Optional<DatabaseKind> of(String product, String version) {
        Matcher number = VERSION.matcher(version);
        return Optional.ofNullable(
                        switch (product) {
                            case "PostgreSQL" -> POSTGRESQL;
                            case "MySQL" -> version.contains("MariaDB") ? MARIADB : MYSQL;
                            case "MariaDB" -> MARIADB;
                            case "H2" -> H2;
                            default -> null;
                        })
                .filter(kind -> !number.lookingAt() || kind.supports(number.group(1)));
    }

    private boolean supports(String version) {
        int[] oldest = switch (this) {
            case POSTGRESQL -> new int[] {14}; // not supported, but earlier releases did not refuse it
            case MYSQL -> new int[] {8, 0, 19};
            case MARIADB -> new int[] {10, 11};
            case H2 -> new int[] {2, 2};
        };
        int[] given =
                Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
        return Arrays.compare(given, Arrays.copyOf(oldest, Math.min(oldest.length, given.length))) >= 0;
    }
}
