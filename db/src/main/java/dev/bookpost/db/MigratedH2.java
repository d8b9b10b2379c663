package dev.bookpost.db;

import dev.bookpost.db.schema.DatabaseKind;
import dev.bookpost.db.schema.PrefixedMigrations;
import org.jooq.DSLContext;
import org.jooq.meta.h2.H2Database;
import org.jooq.tools.jdbc.SingleConnectionDataSource;
import org.jspecify.annotations.NullMarked;

/** Applies the migrations to the empty H2 database that jOOQ's generator has opened. */
@NullMarked
public final class MigratedH2 extends H2Database {

    private boolean migrated;

    @Override
    protected DSLContext create0() {
        if (!migrated) {
            new PrefixedMigrations(new SingleConnectionDataSource(getConnection()), DatabaseKind.H2, "PUBLIC", "")
                    .migrate();
            migrated = true;
        }
        return super.create0();
    }
}
