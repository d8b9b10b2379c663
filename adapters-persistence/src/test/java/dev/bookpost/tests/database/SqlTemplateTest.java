package dev.bookpost.tests.database;

import static dev.bookpost.persistence.generated.tables.EmailSuppression.EMAIL_SUPPRESSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import dev.bookpost.tests.TestDatabase;
import java.util.List;
import org.jooq.Field;
import org.jooq.SQLDialect;
import org.jooq.conf.MappedSchema;
import org.jooq.conf.RenderMapping;
import org.jooq.conf.Settings;
import org.jooq.exception.DataException;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SqlTemplateTest {

    private static final Sql DATABASE = Sql.outboxDatabase();
    private static final Field<String> TEXT = DSL.param("text", String.class);
    private static final Field<String> JOINED =
            DSL.inline("it's :text? ").concat(TEXT).as("joined");
    private static final SqlTemplate ECHO = new SqlTemplate(SqlTemplate.SQL.select(JOINED));

    private final HikariDataSource pool = TestDatabase.pool(DATABASE.url(), 1);
    private final JdbcTransactions transactions = new JdbcTransactions(pool);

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
