package dev.bookpost.tests.spring.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.spring.MailOutboxAutoConfiguration;
import dev.bookpost.spring.MailOutboxCustomizer;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreFixture;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.flyway.FlywayMigrationInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.init.DataSourceInitializer;
import org.springframework.mail.MailSendException;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;

/** The starter in a database that the application's own tools create, clean and drop. */
@Tag("slow")
@OnDatabases
class StarterSchemaContract {

    private HikariDataSource pool;

    @Parameter
    Dbms dbms;

    @BeforeEach
    void open() {
        pool = Jdbc.pool(dbms.createDatabase(), 4);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    private boolean isOn(String product) {
        return pool.getJdbcUrl().startsWith("jdbc:" + product);
    }

    private static ApplicationContextRunner application(DataSource database) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(MailOutboxAutoConfiguration.class))
                .withBean(DataSource.class, () -> new DelegatingDataSource(database)) // the context must not close it
                .withBean(MailOutboxCustomizer.class, () -> builder -> builder.gateway(new FakeGateway()))
                .withPropertyValues("bookpost.outbox.mail-sender=true", "bookpost.outbox.dispatch=false");
    }

    private FluentConfiguration flyway() {
        return Flyway.configure().dataSource(pool).locations("classpath:databases/shop");
    }

    private static ApplicationContextRunner withFlyway(ApplicationContextRunner application, Flyway flyway) {
        return application
                .withBean(Flyway.class, () -> flyway)
                .withBean(FlywayMigrationInitializer.class, () -> new FlywayMigrationInitializer(flyway));
    }

    private static void send(ApplicationContext context) {
        SimpleMailMessage message = new SimpleMailMessage();
        message.setFrom("hello@shop.example");
        message.setTo(StoreFixture.ANN);
        message.setCc("bob@mail.example");
        message.setText("Hello");
        context.getBean(JavaMailSender.class).send(message);
    }

    private static void assertSends(ApplicationContext context) {
        send(context);
        assertThat(context.getBean(MailOutbox.class).sendDue()).isEqualTo(2);
    }

    private List<String> tables() {
        return Jdbc.query(
                pool,
                "select concat(table_schema, '.', table_name) from information_schema.tables"
                        + " where table_type = 'BASE TABLE' and table_schema = "
                        + (isOn("postgresql") ? "'bookpost'" : "schema()"));
    }

    private void dropEverything() {
        if (isOn("postgresql")) {
            Jdbc.query(pool, "drop schema bookpost cascade");
        } else {
            flyway().cleanDisabled(false).load().clean();
        }
    }

    @Test
    void everything_works_after_a_cleaner_has_truncated_every_table() {
        application(pool).run(context -> {
            JdbcMailOutbox outbox = context.getBean(JdbcMailOutbox.class);
            assertSends(context);

            tables().forEach(table ->
                    Jdbc.query(pool, "truncate table " + table + (isOn("postgresql") ? " cascade" : "")));

            outbox.pause();
            send(context);
            assertThat(outbox.sendDue()).isZero();
            outbox.resume();
            assertThat(outbox.sendDue()).isEqualTo(2);
        });
        application(pool).run(context -> {
            if (isOn("postgresql")) { // its migrations cannot be repeated
                assertThat(context).getFailure().hasMessageContaining("Exclude flyway_outbox");
            } else {
                assertSends(context);
            }
        });
    }

    @Test
    void after_the_tables_were_dropped_the_error_names_a_fix_that_works() {
        application(pool).run(context -> {
            dropEverything();
            flyway().load().migrate();

            assertThatThrownBy(() -> send(context))
                    .isInstanceOf(MailSendException.class)
                    .hasMessageContaining("MailOutbox.builder(dataSource).build().close()");
            MailOutbox.builder(pool).build().close();
            assertSends(context);
        });
    }

    @Test
    void a_script_that_drops_the_applications_schema_runs_first() {
        DataSourceInitializer script = new DataSourceInitializer();
        script.setDataSource(pool);
        script.setDatabasePopulator(
                connection -> flyway().cleanDisabled(false).load().clean());

        application(pool)
                .withBean(DataSourceInitializer.class, () -> script, bean -> bean.setLazyInit(true))
                .run(context -> {
                    context.getBean(DataSourceInitializer.class);
                    assertSends(context);
                });
    }

    @Test
    void flyway_applies_every_migration_after_a_context_without_it() {
        application(pool).run(StarterSchemaContract::assertSends);

        withFlyway(application(pool), flyway().load()).run(StarterSchemaContract::assertSends);

        assertThat(Jdbc.count(pool, "shop_order")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"theirs", "bookpost_theirs"})
    void flyway_still_refuses_tables_that_are_not_the_outboxs(String table) {
        application(pool).run(context -> Jdbc.query(pool, "create table " + table + " (id int)"));

        withFlyway(application(pool), flyway().load())
                .run(context -> assertThat(context).getFailure().hasMessageContaining("non-empty schema"));
    }

    @Test
    void the_tables_are_not_created_in_another_database_that_flyway_migrates() {
        try (HikariDataSource other = Jdbc.pool(dbms.createDatabase(), 3)) {
            withFlyway(application(pool), flyway().dataSource(other).load()).run(StarterSchemaContract::assertSends);

            assertThat(MailOutbox.builder(other).isMigrated()).isFalse();
        }
    }

    @Test
    void flyways_user_creates_the_tables_if_the_applications_may_not() {
        String user = "app_" + UUID.randomUUID().toString().substring(0, 8);
        boolean isMysql = !isOn("postgresql") && !isOn("h2");
        Jdbc.query(pool, "create user " + user + (isMysql ? " identified by" : " password") + " 'secret'");
        if (!isOn("postgresql")) {
            Jdbc.query(
                    pool,
                    "grant select, insert, update, delete on " + (isMysql ? "*" : "schema public") + " to " + user);
        }
        String url = pool.getJdbcUrl().replaceAll("(user|password)=[^&]*&?|;DB_CLOSE_DELAY=-1", "");
        try (HikariDataSource restricted = Jdbc.pool(url, 3)) {
            restricted.setUsername(user);
            restricted.setPassword("secret");

            withFlyway(application(restricted), flyway().load()).run(StarterSchemaContract::assertSends);
        } finally {
            if (isOn("postgresql")) {
                Jdbc.query(pool, "drop owned by " + user);
            }
            Jdbc.query(pool, "drop user " + user);
        }
    }
}
