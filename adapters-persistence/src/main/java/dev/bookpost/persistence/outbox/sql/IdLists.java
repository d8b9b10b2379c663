package dev.bookpost.persistence.outbox.sql;

import java.util.Collection;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Selects rows by hundreds of ids. */
@NullMarked
public final class IdLists {

    private IdLists() {}

    /**
     * On PostgreSQL, the ids are one array inside a subquery, which hides their number from the planner. Otherwise it examines each id,
     * and may then read a whole table of bounces or copies for every batch.
     */
    public static Condition contain(DSLContext db, Field<UUID> column, Collection<UUID> ids) {
        if (db.family() != SQLDialect.POSTGRES) {
            return column.in(ids);
        }
        String array = ids.stream().map(UUID::toString).collect(Collectors.joining(",", "{", "}"));
        return DSL.condition("{0} = any (cast((select cast({1} as uuid[])) as uuid[]))", column, DSL.val(array));
    }

    /** Joins a table to those rows by its key. PostgreSQL cannot hash this form, so it looks up each row instead of reading the table. */
    static Condition lookUp(DSLContext db, Field<UUID> key, Field<UUID> id) {
        return db.family() == SQLDialect.POSTGRES ? DSL.condition("{0} = any (array[{1}])", key, id) : key.eq(id);
    }
}
