package dev.bookpost.tests.schema;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.MailOutboxCustomizer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreFixture;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import dev.bookpost.tests.upgrade.ReleasedTables;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Databases in each format, to which a DBA applies the migration script. Format 0 is an empty database. */
abstract class MigrationScriptFixture {

    /** Stands for a database that this release has migrated. */
    static final int CURRENT = -1;

    final String user = "app_" + UUID.randomUUID().toString().substring(0, 8);
    private final List<ScriptDatabase> databases = new ArrayList<>();

    @Parameter
    Dbms dbms;

    @TempDir
    Path folder;

    /** Returns the administrator's URL of a new database in this format. */
    String load(int format) throws SQLException {
        if (format == 0) {
            return dbms.createDatabase();
        }
        return dbms == Dbms.POSTGRESQL
                ? ReleasedDatabase.valueOf("LIBRARY_" + format).load().url()
                : ReleasedTables.loadMariaDbDump(format, dbms.createDatabase());
    }

    ScriptDatabase open(int format) throws SQLException {
        ScriptDatabase database = new ScriptDatabase(load(format == CURRENT ? 0 : format), folder);
        databases.add(database);
        if (format == CURRENT) {
            try (MailOutbox outbox = MailOutbox.builder(database.admin())
                            .from("hello@shop.example")
                            .build();
                    Connection connection = Jdbc.begin(database.admin())) {
                outbox.enqueue(connection, StoreFixture.welcome(StoreFixture.ANN));
                connection.commit();
            }
        }
        return database;
    }

    @AfterEach
    void dropUsers() {
        databases.forEach(ScriptDatabase::close);
    }

    static ApplicationContextRunner application(DataSource database) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(MailOutboxAutoConfiguration.class))
                .withBean(DataSource.class, () -> database)
                .withBean(MailOutboxCustomizer.class, () -> builder -> builder.gateway(new FakeGateway()))
                .withPropertyValues("bookpost.outbox.from=hello@shop.example");
    }

    static void assertSends(ApplicationContext context) throws SQLException {
        MailOutbox outbox = context.getBean(MailOutbox.class);
        try (Connection connection = Jdbc.begin(context.getBean(DataSource.class))) {
            UUID id = outbox.enqueue(connection, StoreFixture.welcome("new@mail.example"));
            connection.commit();
            Eventually.until(() -> outbox.status(id).orElseThrow().state() == MailState.SENT);
        }
    }
}
