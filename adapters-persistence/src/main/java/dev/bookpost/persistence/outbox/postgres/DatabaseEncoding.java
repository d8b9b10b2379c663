package dev.bookpost.persistence.outbox.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.persistence.jdbc.CallerSavepoint;
import dev.bookpost.persistence.outbox.sql.Savepoints;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps text that the database's encoding cannot hold from aborting a transaction, such as that of the application that enqueues it. */
@NullMarked
final class DatabaseEncoding {

    private static final String UNTRANSLATABLE_CHARACTER = "22P05";
    private static final Pattern REPORTED_BYTES = Pattern.compile("0x[0-9a-f]{2}( 0x[0-9a-f]{2}){1,3}");

    private volatile @Nullable String name;

    /** Runs the work as {@link CallerSavepoint#around} does, and explains a failure that the encoding has caused. */
    <T> T write(Connection connection, boolean isOneWrite, CallerSavepoint.Work<T> work) throws SQLException {
        try {
            return CallerSavepoint.around(connection, isOneWrite, savepoint -> {
                if (!name(savepoint).equals("UTF8")) {
                    savepoint.setNow(); // a driver that sends values as text would lose it with the statement
                }
                return work.run(savepoint);
            });
        } catch (SQLException e) {
            if (!UNTRANSLATABLE_CHARACTER.equals(e.getSQLState())) {
                throw e;
            }
            throw new IllegalArgumentException(
                    "The email has characters that the database's encoding, " + name + ", cannot hold" + example(e)
                            + ". Remove them, or use a UTF8 database",
                    e);
        }
    }

    /**
     * Returns a function that leaves each of these texts as it is if the database can hold it, and otherwise turns it into ASCII. It needs an
     * open transaction, and asks the database once if that can hold them all.
     */
    static UnaryOperator<@Nullable String> storable(DSLContext db, Stream<@Nullable String> texts) {
        boolean holdsAll = holds(db, texts.filter(Objects::nonNull).collect(Collectors.joining()));
        return text -> holdsAll || text == null || holds(db, text) ? text : toAscii(text);
    }

    private static boolean holds(DSLContext db, String text) {
        return toAscii(text).equals(text)
                || Savepoints.attempt(db, () -> db.fetchValue(DSL.val(text))).isEmpty();
    }

    private static String toAscii(String text) {
        return text.replaceAll("[^ -~]", "?");
    }

    /** PostgreSQL reports the first such character as bytes of UTF-8. */
    private static String example(SQLException error) {
        Matcher bytes = REPORTED_BYTES.matcher(String.valueOf(error.getMessage()));
        return bytes.find()
                ? ", such as "
                        + new String(HexFormat.ofDelimiter(" ").withPrefix("0x").parseHex(bytes.group()), UTF_8)
                : "";
    }

    private String name(CallerSavepoint savepoint) throws SQLException {
        String known = name;
        if (known == null) {
            try (PreparedStatement statement = savepoint.prepareStatement("show server_encoding");
                    ResultSet result = statement.executeQuery()) {
                result.next();
                known = result.getString(1);
                name = known;
            }
        }
        return known;
    }
}
