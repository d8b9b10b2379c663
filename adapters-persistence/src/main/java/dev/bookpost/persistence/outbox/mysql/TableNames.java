package dev.bookpost.persistence.outbox.mysql;

import static java.util.Objects.requireNonNull;

import dev.bookpost.persistence.outbox.mysql.generated.DefaultSchema;
import java.util.List;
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

    /**
     * Precedes each table's name until the statement is rendered. jOOQ's own mapping of schemas cannot keep the case of the
     * database's name while it changes that of the others.
     */
    private static final char MARK = '§';

    private TableNames() {}

    static Configuration configuration(SQLDialect dialect, String database, String prefix) {
        List<MappedTable> prefixed = DefaultSchema.DEFAULT_SCHEMA.getTables().stream()
                .map(table -> new MappedTable().withInput(table.getName()).withOutput(MARK + prefix + table.getName()))
                .toList();
        Settings settings = new Settings()
                .withRenderMapping(new RenderMapping()
                        .withSchemata(new MappedSchema().withInput("").withTables(prefixed)))
                // As in the migrations, so that the names match whichever case the database folds them to.
                .withRenderQuotedNames(RenderQuotedNames.NEVER)
                .withRenderNameCase(RenderNameCase.LOWER)
                .withFetchWarnings(false)
                .withExecuteLogging(false);
        String quoted = DSL.using(dialect).render(DSL.quotedName(database));
        return new DefaultConfiguration()
                .set(dialect)
                .set(settings)
                .set(ExecuteListener.onRenderEnd(
                        statement -> statement.sql(qualify(requireNonNull(statement.sql()), quoted))));
    }

    /** A table that only qualifies a column needs no database. */
    private static String qualify(String sql, String database) {
        StringBuilder qualified = new StringBuilder(sql.length());
        int copied = 0;
        for (int mark = sql.indexOf(MARK); mark >= 0; mark = sql.indexOf(MARK, copied)) {
            qualified.append(sql, copied, mark);
            copied = mark + 1;
            int end = copied;
            while (end < sql.length() && Character.isJavaIdentifierPart(sql.charAt(end))) {
                end++;
            }
            if (!sql.startsWith(".", end)) {
                qualified.append(database).append('.');
            }
        }
        return qualified.append(sql, copied, sql.length()).toString();
    }
}
