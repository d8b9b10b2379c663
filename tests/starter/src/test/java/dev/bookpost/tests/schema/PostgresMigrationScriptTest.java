package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreFixture;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What holds for the migration script only on PostgreSQL. */
@Tag("slow")
@OnDatabases(Dbms.POSTGRESQL)
class PostgresMigrationScriptTest extends MigrationScriptFixture {

    @ParameterizedTest
    @CsvSource({"0, -q", "8, -q", "8, -v ON_ERROR_STOP=1"})
    void outside_a_transaction_the_script_changes_nothing(int format, String psqlOptions) throws Exception {
        ScriptDatabase database = open(format);
        String script = MailOutbox.builder(database.admin()).migrationSql();
        List<String> before = database.schema();

        assertThat(database.applyWithClient(script, psqlOptions).output()).contains("in one transaction");

        assertThat(database.schema()).isEqualTo(before);
        assertThat(MailOutbox.builder(database.admin()).migrationSql()).isEqualTo(script);
    }

    /** MySQL and MariaDB hide a table from a user without a grant on it. */
    @Test
    void the_starter_explains_a_missing_grant_on_the_schema() throws SQLException {
        ScriptDatabase database = open(8);
        DataSource restricted = database.createUser(user);
        Jdbc.query(database.admin(), "revoke usage on schema bookpost from " + user);
        Path file = folder.resolve("outbox.sql");

        application(restricted)
                .withPropertyValues("bookpost.outbox.migration-script=" + file)
                .run(context ->
                        assertThat(context).getFailure().hasMessageContaining("check the grants in docs/databases.md"));

        assertThat(file).doesNotExist();
    }

    @Test
    void an_outbox_that_starts_before_the_script_is_applied_sends_once_it_is() throws SQLException {
        DataSource database = new DriverManagerDataSource(load(9));
        try (JdbcMailOutbox outbox = MailOutbox.builder(database)
                        .gateway(new FakeGateway())
                        .from("hello@shop.example")
                        .skipMigrations()
                        .open();
                Connection connection = Jdbc.begin(database)) {
            assertThatThrownBy(() -> outbox.enqueue(connection, StoreFixture.welcome("early@mail.example")))
                    .isInstanceOf(SQLException.class);
            assertThat(Jdbc.query(connection, "select 1")).containsExactly("1");
            connection.commit();

            MailOutbox.builder(database).build().close();
            UUID id = outbox.enqueue(connection, StoreFixture.welcome("new@mail.example"));
            connection.commit();

            Eventually.until(
                    () -> Jdbc.query(database, "select state from bookpost.email_history where id = '" + id + "'")
                            .contains("SENT"));
        }
    }
}
