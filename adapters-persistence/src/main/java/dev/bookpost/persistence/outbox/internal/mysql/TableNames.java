package dev.bookpost.persistence.outbox.internal.mysql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.persistence.outbox.internal.mysql.generated.DefaultSchema;
import java.util.List;
import java.util.regex.Pattern;
import org.jooq.Configuration;
import org.jooq.ExecuteListener;
import org.jooq.SQLDialect;
import org.jooq.conf.MappedSchema;
import org.jooq.conf.MappedTable;
import org.jooq.conf.RenderMapping;
import org.jooq.conf.RenderNameCase;
import org.jooq.conf.RenderQuotedNames;
import org.jooq.conf.Settings;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jspecify.annotations.NullMarked;

/** Names the tables with their database and prefix, so that it does not matter where a connection has been switched to. */
@NullMarked
final class TableNames {

    /** Replaced after rendering, because jOOQ cannot keep the case of one name while it changes that of the others. */
    private static final String DATABASE = "outbox__database";

    /** Columns need no database, and jOOQ would also put it before the alias of an upsert's new row. */
    private static final Pattern BEFORE_COLUMN = Pattern.compile(DATABASE + "\\.(?=\\w++\\.)");

    private TableNames() {}

    static Configuration configuration(SQLDialect dialect, String database, String prefix) {
        List<MappedTable> prefixed = DefaultSchema.DEFAULT_SCHEMA.getTables().stream()
                .map(table -> new MappedTable().withInput(table.getName()).withOutput(prefix + table.getName()))
                .toList();
        Settings settings = new Settings()
                .withRenderMapping(new RenderMapping()
                        .withSchemata(new MappedSchema()
                                .withInput("")
                                .withOutput(DATABASE)
                                .withTables(prefixed)))
                // As in the migrations, so that the names match whichever case the database folds them to.
                .withRenderQuotedNames(RenderQuotedNames.NEVER)
                .withRenderNameCase(RenderNameCase.LOWER)
                .withFetchWarnings(false)
                .withExecuteLogging(false);
        String quoted = DSL.using(dialect).render(DSL.quotedName(database));
        return new DefaultConfiguration()
                .set(dialect)
                .set(settings)
                .set(ExecuteListener.onRenderEnd(statement -> statement.sql(BEFORE_COLUMN
                        .matcher(requireNonNull(statement.sql()))
                        .replaceAll("")
                        .replace(DATABASE, quoted))));
    }
}
