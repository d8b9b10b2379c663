package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.db.Migrations;
import dev.bookpost.db.schema.Migrator;
import dev.bookpost.db.schema.SchemaPart;
import dev.bookpost.db.schema.Scripts;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Some hosted services grant everything new to the roles of a public API. These tests look at every object in the database, so they fail
 * if a migration creates one and does not pass it to {@code outbox_revoke_public_access}.
 */
@Tag("slow")
@NullMarked
class PublicAccessTest {

    private static final List<String> PUBLIC_ROLES = List.of("anon", "anonymous", "web_anon", "authenticated");
    private static final String EVERYONE = "public, " + String.join(", ", PUBLIC_ROLES);
    private static final List<String> KINDS = List.of("tables", "sequences", "functions");

    private final String shop = "shop_" + UUID.randomUUID().toString().replace("-", "");
    private Sql database = Sql.emptyDatabase();

    /** Roles belong to the whole server, which other tests share, so these stay. */
    @BeforeAll
    static void createPublicRoles() {
        Sql server = Sql.emptyDatabase();
        for (String role : PUBLIC_ROLES) {
            server.execute("do $$ begin create role " + role
                    + "; exception when duplicate_object or unique_violation then null; end $$");
        }
    }

    @BeforeEach
    void createApplicationsRole() {
        database.execute("create role " + shop);
    }

    @AfterEach
    void dropApplicationsRole() {
        database.execute("drop owned by " + shop + " cascade; drop role " + shop);
    }

    @Test
    void a_new_service_is_closed_and_other_tables_in_its_schema_stay_open() {
        grantEverythingNew();
        database.execute("create table email_templates (id serial)");

        try (HikariDataSource owner = Jdbc.pool(database.url(), 1)) {
            Migrations.migrate(owner);
            Migrations.addSample(owner);
        }

        assertThat(exposed()).containsExactlyInAnyOrder("email_templates", "email_templates_id_seq");
    }

    @ParameterizedTest
    @EnumSource(names = {"FORMAT_1", "FORMAT_4", "FORMAT_12"})
    void an_upgrade_closes_an_exposed_service(ReleasedDatabase release) {
        loadAndExpose(release, "public");

        Cli.on(database.url(), "migrate").succeeded();

        assertThat(exposed()).isEmpty();
    }

    @Test
    void the_restore_of_a_released_backup_is_closed(@TempDir Path folder) throws IOException {
        Path backup = folder.resolve("backup.gz");
        try (InputStream file = ReleasedDatabase.class.getResourceAsStream("/formats/format-12-backup.gz")) {
            Files.copy(file, backup);
        }
        grantEverythingNew();

        Cli.on(database.url(), "restore", backup.toString()).succeeded();

        assertThat(exposed()).isEmpty();
    }

    /** An upgrade does not migrate the sample, so a backup can have an older version of it than of the studio. */
    @Test
    void the_restore_of_an_upgraded_sample_studio_is_closed(@TempDir Path folder) {
        Sql source = Sql.emptyDatabase();
        try (HikariDataSource owner = Jdbc.pool(source.url(), 1)) {
            Migrations.migrate(owner);
            Migrator.run(owner, transaction -> SchemaPart.SAMPLE.migrateTo(transaction, "1"));
        }
        String backup = folder.resolve("backup.gz").toString();
        Cli.on(source.url(), "backup", backup).succeeded();
        grantEverythingNew();

        Cli.on(database.url(), "restore", backup).succeeded();

        assertThat(database.tables()).contains("flyway_sample");
        assertThat(exposed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_new_library_is_closed_in_any_schema(boolean byScript) {
        grantEverythingNew();

        migrateLibrary("order", byScript);

        assertThat(exposed()).isEmpty();
    }

    @Test
    void a_schema_whose_name_needs_quotes_is_closed() {
        grantEverythingNew();

        Cli.on(database.url(), "migrate", "--outbox-schema", "Mail Room").succeeded();

        assertThat(exposed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_upgrade_closes_an_exposed_library_and_a_later_grant_by_name_stays(boolean byScript) {
        loadAndExpose(ReleasedDatabase.LIBRARY_12, "bookpost");
        String script = migrateLibrary("bookpost", byScript);
        assertThat(exposed()).isEmpty();

        database.execute("grant execute on function bookpost.outbox_enqueue to authenticated");
        database.execute("grant select on bookpost.email to anon");
        migrateLibrary("bookpost", false);
        database.execute(script);

        assertThat(exposed()).containsExactlyInAnyOrder("outbox_enqueue", "email");
    }

    /** Loading a dump creates every object anew, and no migration is pending afterwards. */
    @Test
    void the_migrations_can_be_run_again_by_hand() {
        Cli.on(database.url(), "migrate").succeeded();
        grantEverythingIn("public");

        database.execute(Scripts.read("db/outbox/V22__public_access.sql"));
        database.execute(Scripts.read("db/outbox/V24__origins.sql"));
        database.execute(Scripts.read("db/outbox/V26__events.sql"));
        database.execute(Scripts.read("db/bookpost/V18__public_access.sql"));
        database.execute(Scripts.read("db/bookpost/V20__search_and_forms.sql"));

        assertThat(exposed()).isEmpty();
    }

    /** These are the grants of docs/databases.md. The role has no grant on a sequence or a function. */
    @ParameterizedTest
    @EnumSource(names = {"LIBRARY_4", "LIBRARY_12"})
    void a_restricted_role_keeps_sending_after_its_dba_has_upgraded(ReleasedDatabase release) throws Exception {
        loadAndExpose(release, "bookpost");
        database.execute("""
                grant usage on schema bookpost to %1$s;
                grant select, insert, update, delete on all tables in schema bookpost to %1$s;
                alter default privileges in schema bookpost grant select, insert, update, delete on tables to %1$s
                """.formatted(shop));

        migrateLibrary("bookpost", true);

        try (HikariDataSource restricted = poolOfApplication()) {
            assertSends(MailOutbox.builder(restricted).skipMigrations());
        }
        assertThat(exposed()).isEmpty();
    }

    /** This role may write the migration history, but its own REVOKE would do nothing, with only a warning. */
    @Test
    void a_role_that_relied_on_public_is_granted_the_tables_by_the_migration_user() throws Exception {
        loadAndExpose(ReleasedDatabase.LIBRARY_12, "bookpost");
        database.execute("grant usage, create on schema bookpost to public");

        try (HikariDataSource owner = Jdbc.pool(database.url(), 1);
                HikariDataSource application = poolOfApplication()) {
            assertSends(MailOutbox.builder(application).migrationDataSource(owner));
        }

        assertThat(exposed()).isEmpty();
    }

    private HikariDataSource poolOfApplication() {
        return Jdbc.pool(database.url() + "&options=-crole%3D" + shop, 4);
    }

    private void assertSends(MailOutboxBuilder builder) throws IOException, SQLException {
        try (MockProvider provider = new MockProvider();
                JdbcMailOutbox outbox = builder.smtp(MailServer.unencrypted("127.0.0.1", provider.port()))
                        .from("hello@shop.example")
                        .open();
                HikariDataSource application = poolOfApplication();
                Connection connection = Jdbc.begin(application)) {
            UUID id = outbox.enqueue(
                    connection,
                    OutgoingEmail.to("new@example.test").subject("Hello").text("Hello"));
            connection.commit();

            Eventually.until(() -> database.count("bookpost.email where state = 'SENT' and id = '" + id + "'") == 1);
        }
    }

    /** Returns the script for a DBA, which is applied if {@code byScript} is set. */
    private String migrateLibrary(String schema, boolean byScript) {
        try (HikariDataSource owner = Jdbc.pool(database.url(), 1)) {
            String script = MailOutbox.builder(owner).schema(schema).migrationSql();
            if (byScript) {
                database.execute(script);
            } else {
                MailOutbox.builder(owner).schema(schema).build().close();
            }
            return script;
        }
    }

    private void loadAndExpose(ReleasedDatabase release, String schema) {
        database = release.load();
        grantEverythingNew();
        grantEverythingIn(schema);
    }

    private void grantEverythingNew() {
        KINDS.forEach(kind -> database.execute("alter default privileges grant all on " + kind + " to " + EVERYONE));
    }

    private void grantEverythingIn(String schema) {
        KINDS.forEach(
                kind -> database.execute("grant all on all " + kind + " in schema " + schema + " to " + EVERYONE));
    }

    /** Returns the tables, views, sequences and {@code security definer} functions on which a public role has any privilege. */
    private List<String> exposed() {
        return database.column("""
                with objects (name, schema, acl) as (
                    select relname, relnamespace, relacl from pg_class
                    union all
                    select proname, pronamespace, coalesce(proacl, acldefault('f', proowner)) from pg_proc where prosecdef)
                select distinct name from objects, aclexplode(acl)
                where schema::regnamespace::text not in ('pg_catalog', 'information_schema')
                  and (grantee = 0 or pg_get_userbyid(grantee) = any ('{%s}'))
                """.formatted(String.join(",", PUBLIC_ROLES)));
    }
}
