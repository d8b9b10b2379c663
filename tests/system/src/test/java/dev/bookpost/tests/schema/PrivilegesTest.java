package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.db.schema.Migrator;
import dev.bookpost.db.schema.SchemaPart;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.persistence.outbox.postgres.PostgresWriteCheck;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.outbox.FakeGateway;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PrivilegesTest {

    private final Sql database = Sql.emptyDatabase();
    private final String role = "role_" + Long.toHexString(System.nanoTime());
    private final String urlAsRole = database.url() + "&options=-crole%3D" + role;
    private final LogRecorder log = new LogRecorder("dev.bookpost.db");

    @BeforeEach
    void createRole() {
        database.execute("create role " + role);
    }

    @AfterEach
    void dropRole() {
        log.close();
        database.execute("drop owned by " + role + " cascade; drop role " + role);
    }

    @Test
    void the_service_warns_about_default_privileges_until_its_advice_is_followed() {
        grantByDefault("public");
        database.execute("create table email_templates (theirs int)");
        Cli.on(database.url(), "migrate").succeeded();
        Cli.on(database.url(), "migrate").succeeded();
        assertThat(log.messages()).hasSize(2).allMatch(warning -> warning.startsWith("The database role " + role));

        followAdvice();
        Cli.on(database.url(), "migrate").succeeded();

        assertThat(log.messages()).isEmpty();
        assertThat(reachable()).containsExactly("email_templates");
    }

    @Test
    void granting_the_outbox_leaves_out_the_booking_tables_beside_it() {
        Cli.on(database.url(), "migrate").succeeded();
        try (HikariDataSource owner = Cli.pool(database.url(), 1);
                HikariDataSource user = Cli.pool(urlAsRole, 1)) {
            Migrator.grantOutbox(owner, user, "public");
        }

        assertThat(reachable()).contains("email_outbox").doesNotContain("member", "booking");
    }

    @Test
    void the_library_warns_too() {
        database.execute("create schema \"Mail Room\"; grant usage on schema \"Mail Room\" to " + role);
        grantByDefault("\"Mail Room\"");
        try (HikariDataSource pool = Cli.pool(database.url(), 1)) {
            Migrator.migrateOutbox(pool, "Mail Room");
            assertThat(log.messages()).singleElement().asString().contains(role, "outbox_enqueue");

            followAdvice();
            assertThat(reachable()).isEmpty();
            database.execute("alter default privileges in schema \"Mail Room\" revoke all on functions from " + role);
            database.execute("grant execute on function \"Mail Room\".outbox_enqueue to " + role);
            Migrator.migrateOutbox(pool, "Mail Room");
        }
        assertThat(log.messages()).as("an explicit grant is intended").isEmpty();
    }

    @Test
    @Tag("full")
    @Tag("servers")
    void the_services_own_role_may_get_its_access_by_default() {
        grantByDefault("public");
        Cli.on(urlAsRole, "migrate", "--db-migrate-url", database.url()).succeeded();
        try (Inbox inbox = new Inbox()) {
            Program.start(urlAsRole, inbox, settings -> settings.dbMigrateUrl = database.url())
                    .close();
        }
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void a_role_that_owns_only_its_schema_is_told_what_to_ask_for() {
        assertThat(Cli.on(urlAsRole, "migrate").failed(1)).contains("GRANT CREATE ON SCHEMA public TO " + role);
        assertThat(Cli.on(urlAsRole, "migrate", "--outbox-schema", "mail").failed(1))
                .contains("CREATE SCHEMA mail AUTHORIZATION " + role);

        database.execute("create schema authorization " + role);
        assertThat(Cli.on(urlAsRole, "migrate").failed(1)).contains("CREATE EXTENSION btree_gist");

        database.execute("create extension btree_gist");
        Cli.on(urlAsRole, "migrate").succeeded();
        assertThat(database.count(role + ".booking")).isZero();
    }

    @Test
    void the_library_refuses_to_start_without_a_privilege() {
        try (HikariDataSource owner = Cli.pool(database.url(), 1);
                HikariDataSource limited = Cli.pool(urlAsRole, 1)) {
            MailOutbox.builder(owner).build().close();
            database.execute("grant usage on schema bookpost to " + role);
            database.execute("grant select, insert, update on all tables in schema bookpost to " + role);
            try (JdbcMailOutbox outbox = MailOutbox.builder(limited)
                    .skipMigrations()
                    .gateway(new FakeGateway())
                    .build()) {
                assertThatThrownBy(outbox::start).hasMessageContaining("DELETE on email_outbox");
            }
            assertThatThrownBy(() -> PostgresWriteCheck.run(limited, "bookpost"))
                    .hasMessageContaining("DELETE on email_outbox");
        }
    }

    @Test
    void a_role_from_before_the_table_of_events_can_store_deliver_and_delete_them() throws SQLException {
        try (HikariDataSource owner = Cli.pool(database.url(), 1);
                HikariDataSource limited = Cli.pool(urlAsRole, 3)) {
            Migrator.run(owner, transaction -> {
                transaction.execute("create schema bookpost; set local search_path = bookpost");
                SchemaPart.OUTBOX.migrateTo(transaction, "25");
            });
            database.execute("grant usage on schema bookpost to " + role);
            database.execute("grant select, insert, update, delete on all tables in schema bookpost to " + role);
            Migrator.migrateOutbox(owner, "bookpost");

            List<Integer> storedDuringCall = new CopyOnWriteArrayList<>();
            try (JdbcMailOutbox outbox = MailOutbox.builder(limited)
                            .skipMigrations()
                            .from("hello@shop.example")
                            .listener(event -> storedDuringCall.add(database.count("bookpost.outbox_event")))
                            .build();
                    Connection connection = Jdbc.begin(limited)) {
                UUID id = outbox.enqueue(
                        connection,
                        OutgoingEmail.to("ann@mail.example").subject("Welcome").text("Hello"));
                connection.commit();
                outbox.discard(id);
                outbox.drain(Eventually.LONGEST);
            }

            assertThat(storedDuringCall).containsExactly(1);
            assertThat(database.count("bookpost.outbox_event")).isZero();
        }
    }

    private void grantByDefault(String schema) {
        for (String objects : List.of("tables", "sequences", "functions")) {
            database.execute(
                    "alter default privileges in schema %s grant all on %s to %s".formatted(schema, objects, role));
        }
    }

    private void followAdvice() {
        String warning = log.messages().getFirst();
        database.execute(warning.substring(warning.indexOf("REVOKE")));
        log.events.clear();
    }

    private List<String> reachable() {
        return database.column("""
                select relname from pg_class, aclexplode(relacl) where grantee = '%1$s'::regrole
                union select proname from pg_proc where prosecdef and has_function_privilege('%1$s', oid, 'execute')
                """.formatted(role));
    }
}
