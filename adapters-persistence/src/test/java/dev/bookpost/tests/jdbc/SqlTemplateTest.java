package dev.bookpost.tests.jdbc;

import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import dev.bookpost.tests.TestDatabase;
import java.util.List;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.conf.MappedSchema;
import org.jooq.conf.RenderMapping;
import org.jooq.conf.Settings;
import org.jooq.exception.DataException;
import org.jooq.exception.IntegrityConstraintViolationException;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SqlTemplateTest {

    private static final Sql DATABASE = Sql.outboxDatabase();
    private static final Field<String> TEXT = DSL.param("text", String.class);
    private static final Field<String> JOINED =
            DSL.inline("it's :text? ").concat(TEXT).as("joined");
    private static final SqlTemplate ECHO = new SqlTemplate(SqlTemplate.SQL.select(JOINED));
    private static final Table<?> NOTES = DSL.table("notes");
    private static final SqlTemplate ADD_NOTE =
            new SqlTemplate(SqlTemplate.SQL.query("insert into notes (text) values ({0})", TEXT));

    private final HikariDataSource pool = TestDatabase.pool(DATABASE.url(), 1);
    private final JdbcTransactions transactions = new JdbcTransactions(pool, null);

    @BeforeEach
    void createNotes() {
        DATABASE.execute("drop table if exists notes; create table notes (id serial, text text not null)");
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    private List<String> echo(String text) {
        return transactions.call(db -> ECHO.on(db).bind(TEXT, text).fetch(row -> row.get(JOINED)));
    }

    @Test
    void literals_and_values_stay_text() {
        assertThat(echo("'); -- :text")).containsExactly("it's :text? '); -- :text");
    }

    @Test
    void a_value_that_postgresql_cannot_store_fails_as_it_does_in_jooq() {
        assertThatThrownBy(() -> echo("\0")).isInstanceOf(DataException.class);
    }

    @Test
    void a_missing_value_is_an_error() {
        assertThatThrownBy(() -> transactions.call(db -> ECHO.on(db).execute()))
                .hasMessage("Parameter text is not bound");
    }

    @Test
    void the_first_statement_carries_the_settings_of_the_transaction() {
        Field<String> timeout = DSL.function("current_setting", String.class, DSL.inline("lock_timeout"));
        SqlTemplate query = new SqlTemplate(SqlTemplate.SQL.select(timeout));

        List<String> values = transactions.call(db -> query.on(db).fetch(row -> row.get(timeout)));

        assertThat(values).containsExactly("10s");
    }

    @Test
    void a_deferred_statement_runs_before_whatever_comes_next() {
        Field<Integer> count = DSL.count();
        SqlTemplate countNotes = new SqlTemplate(SqlTemplate.SQL.select(count).from(NOTES));
        SqlTemplate touchNotes = new SqlTemplate(SqlTemplate.SQL.query("update notes set text = text"));
        List<Function<DSLContext, Integer>> counters = List.of(
                db -> countNotes.on(db).fetch(row -> row.get(count)).getFirst(),
                db -> touchNotes.on(db).execute(),
                db -> db.fetchCount(NOTES),
                db -> db.batch("update notes set text = text").execute()[0],
                db -> db.batch("update notes set text = ?").bind("second").execute()[0],
                db -> db.transactionResult(nested -> nested.dsl().fetchCount(NOTES)),
                db -> db.connectionResult(connection -> DSL.using(connection).fetchCount(NOTES)));

        List<Integer> counts = counters.stream()
                .map(counter -> transactions.call(db -> counter.apply(addNoteLater(db, "first"))))
                .toList();

        assertThat(counts).containsExactly(1, 2, 3, 4, 5, 6, 7);
    }

    @Test
    void deferred_statements_are_committed_in_order() {
        transactions.call(db -> addNoteLater(addNoteLater(db, "first"), "second"));

        assertThat(notes()).containsExactly("first", "second");
    }

    @Test
    void a_deferred_statement_that_fails_undoes_the_transaction() {
        assertThatThrownBy(() -> transactions.call(db -> addNoteLater(addNoteLater(db, "first"), null)))
                .isInstanceOf(IntegrityConstraintViolationException.class);

        assertThat(notes()).isEmpty();
    }

    @Test
    void a_deferred_statement_outlasts_a_call_that_could_not_be_sent() {
        Object timeout = transactions.call(db -> {
            assertThatThrownBy(ECHO.on(addNoteLater(db, "first"))::execute).hasMessage("Parameter text is not bound");
            return db.fetchValue("show lock_timeout");
        });

        assertThat(timeout).isEqualTo("10s");

        assertThat(notes()).containsExactly("first");
    }

    @Test
    void a_rollback_discards_a_deferred_statement() {
        assertThatThrownBy(() -> transactions.call(db -> {
                    addNoteLater(db, "first");
                    throw new IllegalStateException("refused");
                }))
                .hasMessage("refused");

        assertThat(notes()).isEmpty();
    }

    @Test
    void nothing_is_deferred_while_a_caller_holds_the_connection() {
        int count = transactions.call(db -> db.connectionResult(connection -> {
            addNoteLater(db, "first");
            return DSL.using(connection).fetchCount(NOTES);
        }));

        assertThat(count).isOne();
    }

    @Test
    void nothing_is_deferred_in_a_context_of_the_caller() {
        addNoteLater(DSL.using(pool, SQLDialect.POSTGRES), "first");

        assertThat(notes()).containsExactly("first");
    }

    private static DSLContext addNoteLater(DSLContext db, String text) {
        ADD_NOTE.on(db).bind(TEXT, text).sendWithNext();
        return db;
    }

    private List<String> notes() {
        return transactions.call(
                db -> db.fetch("select text from notes order by id").getValues(0, String.class));
    }

    @Test
    void a_schema_mapping_of_the_caller_applies() {
        DATABASE.execute("create schema other; create table other.email_suppression as select 'ann' as recipient");
        Settings mapping = new Settings()
                .withRenderMapping(new RenderMapping()
                        .withSchemata(new MappedSchema().withInput("").withOutput("other")));
        SqlTemplate query = new SqlTemplate(
                SqlTemplate.SQL.select(EMAIL_SUPPRESSION.RECIPIENT).from(EMAIL_SUPPRESSION));

        List<String> found = query.on(DSL.using(pool, SQLDialect.POSTGRES, mapping))
                .fetch(row -> row.get(EMAIL_SUPPRESSION.RECIPIENT));

        assertThat(found).containsExactly("ann");
    }
}
