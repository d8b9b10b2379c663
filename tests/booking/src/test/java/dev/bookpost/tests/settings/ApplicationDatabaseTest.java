package dev.bookpost.tests.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.jdbc.Sql;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Someone runs a command on an application's database, and forgets to name the outbox's schema. */
@NullMarked
class ApplicationDatabaseTest {

    private static final String TABLES = "pg_tables";

    private final Sql database = Sql.emptyDatabase();

    private void installOutbox(String schema) {
        Cli.on(database.url(), "migrate", "--outbox-schema", schema).succeeded();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "migrate",
                "serve --mail-url=capture://default --mail-from=a@shop.example --public-url=http://localhost --http-port=0"
                        + " --secret-key=a-key-that-is-long-enough-to-be-accepted"
            })
    @Timeout(120)
    void the_booking_service_is_not_installed_beside_the_outbox(String command) {
        installOutbox("mail");
        int tables = database.count(TABLES);

        assertThat(Cli.on(database.url(), command.split(" ", -1)).failed(1)).contains("BOOKPOST_OUTBOX_SCHEMA=mail");
        assertThat(database.count(TABLES)).isEqualTo(tables);
    }

    @Test
    void nor_in_the_applications_own_schema() {
        installOutbox("bookpost");
        database.execute("create schema shop; create table shop.orders ()");

        assertThat(Cli.on(database.url() + "&currentSchema=shop", "migrate").failed(1))
                .contains("BOOKPOST_OUTBOX_SCHEMA=bookpost");
    }

    @Test
    void nor_around_an_outbox_that_is_used_in_the_default_schema() {
        installOutbox("public");
        database.value("select outbox_enqueue('ann@mail.example', 'Welcome', 'Hello')");

        assertThat(Cli.on(database.url(), "migrate").failed(1)).contains("BOOKPOST_OUTBOX_SCHEMA=public");
    }

    @Test
    void an_empty_schema_that_was_made_for_it_is_accepted() {
        installOutbox("bookpost");
        database.execute("create schema studio");

        Cli.on(database.url() + "&currentSchema=studio", "migrate").succeeded();

        assertThat(database.count("studio.booking")).isZero();
    }

    @Test
    void an_installation_that_stopped_halfway_is_finished_and_stays_usable_beside_a_later_outbox() {
        installOutbox("public");

        Cli.on(database.url(), "migrate").succeeded();
        installOutbox("bookpost");

        Cli.on(database.url(), "migrate").succeeded();
        assertThat(database.count("booking")).isZero();
    }
}
