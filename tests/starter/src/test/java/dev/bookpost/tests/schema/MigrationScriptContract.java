package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.flyway.FlywayMigrationInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A user without DDL rights gets the SQL of the pending migrations, and a DBA applies it. Format 0 is an empty database. */
@Tag("slow")
@OnDatabases({Dbms.POSTGRESQL, Dbms.MARIADB, Dbms.MYSQL})
class MigrationScriptContract extends MigrationScriptFixture {

    @ParameterizedTest
    @CsvSource({"0, client", "4, client", "8, client", "0, flyway", "4, flyway", "8, flyway"})
    void the_script_leaves_what_a_migration_leaves(int format, String tool) throws Exception {
        ScriptDatabase database = open(format);
        DataSource restricted = database.createUser(user);
        List<String> before = database.schema();
        List<String> settings = database.settings();

        String script = MailOutbox.builder(restricted).migrationSql();

        assertThat(database.schema()).isEqualTo(before);
        if (tool.equals("client")) {
            database.applyWithClient(script).expect(0);
        } else {
            database.applicationsFlyway(script).migrate();
        }
        database.grantAsListedIn(script);
        ScriptDatabase migrated = open(format);
        MailOutbox.builder(migrated.admin()).build().close();
        assertThat(database.schema()).isNotEqualTo(before).containsExactlyElementsOf(migrated.schema());
        assertThat(database.history()).isNotEmpty().containsExactlyElementsOf(migrated.history());
        assertThat(database.settings()).isEqualTo(settings);
        assertThat(MailOutbox.builder(restricted).migrationSql()).isEmpty();
        database.outboxsFlyway().load().validate();
        application(restricted)
                .withPropertyValues("bookpost.outbox.migrate=false")
                .run(MigrationScriptContract::assertSends);
        assertThat(database.migrateToALaterRelease()).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 9, 10, 12, CURRENT})
    void the_script_for_an_empty_database_is_a_flyway_migration_for_any(int format) throws Exception {
        assertSuits(
                0,
                format,
                (database, script) -> database.applicationsFlyway(script).migrate());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 9, 10, 12, CURRENT})
    void the_script_for_an_empty_database_is_a_liquibase_change_for_any(int format) throws Exception {
        assertSuits(0, format, ScriptDatabase::applyWithLiquibase);
    }

    @ParameterizedTest
    @ValueSource(ints = {9, CURRENT})
    void the_script_for_an_upgrade_suits_a_later_version(int format) throws Exception {
        assertSuits(
                8,
                format,
                (database, script) -> database.applyWithClient(script).expect(0));
    }

    private interface Tool {
        void apply(ScriptDatabase database, String script) throws Exception;
    }

    private void assertSuits(int writtenFor, int format, Tool tool) throws Exception {
        String script = MailOutbox.builder(open(writtenFor).admin()).migrationSql();
        ScriptDatabase database = open(format);
        List<String> emails = database.emails();
        assertThat(emails.isEmpty()).isEqualTo(format == 0);

        tool.apply(database, script);

        ScriptDatabase migrated = open(format);
        MailOutbox.builder(migrated.admin()).build().close();
        assertThat(database.schema()).containsExactlyElementsOf(migrated.schema());
        assertThat(database.history()).containsExactlyElementsOf(migrated.history());
        assertThat(database.emails()).isEqualTo(emails);
        assertThat(MailOutbox.builder(database.admin()).isMigrated()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"8, 4", "4, 0"})
    void the_script_for_an_upgrade_fails_on_an_older_version_and_changes_nothing(int writtenFor, int appliedTo)
            throws Exception {
        ScriptDatabase staging = open(writtenFor);
        String script = MailOutbox.builder(staging.admin()).migrationSql();
        ScriptDatabase older = open(appliedTo);
        List<String> before = older.schema();

        String output = older.applyWithClient(script).output();

        String version = staging.history().getLast().split(" ", 2)[0];
        assertThat(output).contains("First apply the script that migrates the outbox to version " + version);
        assertThat(older.schema()).isEqualTo(before);
    }

    @Test
    void the_schema_option_is_followed_and_the_session_is_left_as_it_was() throws SQLException {
        ScriptDatabase database = open(0);
        MailOutboxBuilder builder = MailOutbox.builder(database.admin()).schema("order");

        database.applyAndCompareSession(builder.migrationSql());

        assertThat(builder.isMigrated()).isTrue();
        assertThat(builder.schema("bookpost").isMigrated()).isFalse();
    }

    @Test
    void a_history_that_a_migration_would_refuse_gets_no_script() throws SQLException {
        ScriptDatabase database = open(4);
        Jdbc.query(database.admin(), "update " + database.historyTable() + " set checksum = 1 where version = '1'");

        assertThatThrownBy(MailOutbox.builder(database.admin())::migrationSql)
                .isInstanceOf(OutboxStoreException.class)
                .hasMessageContaining("V1__outbox.sql");
    }

    @Test
    void the_starter_writes_the_script_and_starts_once_the_applications_flyway_has_it() throws Exception {
        ScriptDatabase database = open(0);
        Path file = folder.resolve("new/outbox.sql");
        ApplicationContextRunner application =
                application(database.admin()).withPropertyValues("bookpost.outbox.migration-script=" + file);

        application.run(context -> assertThat(context).getFailure().hasMessageContaining(file.toString()));

        assertThat(database.schema()).isEmpty();
        assertThat(file).hasContent(MailOutbox.builder(database.admin()).migrationSql());
        Flyway flyway = database.applicationsFlyway(Files.readString(file));
        Files.delete(file);
        application
                // Lazy, so that it runs early only if the starter asks for it.
                .withBean(
                        FlywayMigrationInitializer.class,
                        () -> new FlywayMigrationInitializer(flyway),
                        bean -> bean.setLazyInit(true))
                .run(MigrationScriptContract::assertSends);
        assertThat(file).doesNotExist();
    }
}
