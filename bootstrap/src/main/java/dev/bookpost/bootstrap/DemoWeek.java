package dev.bookpost.bootstrap;

import dev.bookpost.db.schema.Migrator;
import dev.bookpost.db.schema.SchemaPart;
import dev.bookpost.db.schema.Scripts;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Fills the sample studio with members and bookings around today. */
@NullMarked
public final class DemoWeek {
    private DemoWeek() {}
    /** Does nothing unless the database holds the sample studio and has no members yet. */
    public static void addTo(DataSource database) {
        Migrator.run(database, transaction -> {
            if (SchemaPart.SAMPLE.version(transaction).isPresent() && !transaction.exists("select from member")) {
                transaction.execute(Scripts.read("demo/week.sql"));
            }
        });
    }

    /** Whether the sample's members were added. They were not if {@code serve --embedded} used the database first. */
    static boolean isIn(DataSource database) {
        AtomicBoolean found = new AtomicBoolean();
        Migrator.run(
                database,
                transaction -> found.set(transaction.exists("select from member where id = md5('demo0')::uuid")));
        return found.get();
    }
}
