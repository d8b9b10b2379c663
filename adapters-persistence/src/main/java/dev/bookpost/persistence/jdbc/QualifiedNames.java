package dev.bookpost.persistence.jdbc;

import org.jooq.Configuration;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.conf.MappedSchema;
import org.jooq.conf.RenderMapping;
import org.jooq.conf.Settings;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes jOOQ name the schema of each table, as in {@code select email_outbox.id from bookpost.email_outbox}.
 *
 * <p>Setting the search path instead would affect a caller's own SQL. Since PostgreSQL 18, it also makes the driver prepare all
 * statements of the connection again, including those of an application that shares the pool.
 */
@NullMarked
public final class QualifiedNames {

    private QualifiedNames() {}

    /** Returns a configuration for PostgreSQL without a connection. If the schema is null, the search path applies. */
    public static Configuration in(@Nullable String schema) {
        Configuration configuration = new DefaultConfiguration().set(SQLDialect.POSTGRES);
        if (schema != null) {
            MappedSchema mapped = new MappedSchema().withInput("").withOutput(schema);
            configuration
                    .set(new Settings().withRenderMapping(new RenderMapping().withSchemata(mapped)))
                    .set(VisitListener.onVisitStart(QualifiedNames::qualifyOnlyDeclarations))
                    .data(QualifiedNames.class, schema);
        }
        return configuration;
    }

    /** Returns the name of a table or function for plain SQL. */
    public static String of(@Nullable String schema, String name) {
        return DSL.using(SQLDialect.POSTGRES).render(DSL.quotedName(schema, name));
    }

    /** Returns null unless the context comes from {@link #in}, with a schema. */
    public static @Nullable String schemaOf(DSLContext db) {
        return (String) db.data(QualifiedNames.class);
    }

    /** A column may belong to a subquery that is named after a table, and a subquery has no schema. */
    private static void qualifyOnlyDeclarations(VisitContext visit) {
        if (visit.queryPart() instanceof Table<?>) {
            visit.context().qualifySchema(visit.context().declareTables());
        }
    }
}
