package dev.bookpost.tests.schema;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.db.schema.MigrationFolder;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.Jdbc;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.util.UriComponents;
import org.springframework.web.util.UriComponentsBuilder;

/** What a DBA does and sees in a database of PostgreSQL, MySQL or MariaDB. */
final class ScriptDatabase implements AutoCloseable {

    private static final String POSTGRES_SCHEMA = """
            with here as (select oid from pg_namespace where nspname = 'bookpost'),
            relations as (select * from pg_class where relnamespace in (table here))
            select 'schema' from here
            union all select concat_ws(' ', relname, relkind, relpersistence, reloptions, pg_get_indexdef(oid), pg_get_viewdef(oid))
                from relations
            union all select concat_ws(' ', table_name, ordinal_position, column_name, udt_name, character_maximum_length, is_nullable,
                column_default, is_identity, generation_expression) from information_schema.columns where table_schema = 'bookpost'
            union all select conname || ' ' || pg_get_constraintdef(oid) from pg_constraint where connamespace in (table here)
            union all select pg_get_functiondef(oid) || has_function_privilege('public', oid, 'execute')
                from pg_proc where pronamespace in (table here)
            union all select pg_get_triggerdef(oid) from pg_trigger where not tgisinternal
            order by 1""";

    private final String url;
    private final Path folder;
    private final boolean isPostgres;
    private final DataSource admin;
    private String user;

    ScriptDatabase(String url, Path folder) {
        this.url = url;
        this.folder = folder;
        isPostgres = url.startsWith("jdbc:postgresql");
        admin = new DriverManagerDataSource(url);
    }

    DataSource admin() {
        return admin;
    }

    String historyTable() {
        return isPostgres ? "bookpost.flyway_outbox" : "bookpost_flyway";
    }

    /** Creates the application's user, who may only read the migration history, and one table of the application. */
    DataSource createUser(String name) {
        user = name;
        Jdbc.query(admin, "create user " + user + (isPostgres ? " password" : " identified by") + " 'secret'");
        Jdbc.query(admin, "create table shop_order (id int)");
        Jdbc.query(admin, "grant select on shop_order to " + user);
        if (!schema().isEmpty()) {
            Jdbc.query(admin, "grant select on " + historyTable() + " to " + user);
            if (isPostgres) {
                Jdbc.query(admin, "grant usage on schema bookpost to " + user);
            }
        }
        return new DriverManagerDataSource(url.replaceAll("(user|password)=[^&]*&?", ""), user, "secret");
    }

    void grantAsListedIn(String script) {
        script.lines()
                .filter(line -> line.startsWith("--") && line.endsWith("APP_USER;"))
                .forEach(line -> Jdbc.query(admin, line.substring(2).replace("APP_USER", user)));
    }

    /** Uses the command that the script's first comment names. */
    Shell.Result applyWithClient(String script) throws IOException, InterruptedException {
        return applyWithClient(script, "-1 -v ON_ERROR_STOP=1");
    }

    Shell.Result applyWithClient(String script, String psqlOptions) throws IOException, InterruptedException {

        Files.writeString(folder.resolve("script.sql"), script);
        UriComponents parts = UriComponentsBuilder.fromUriString(url.substring("jdbc:".length()))
                .build();
        String password = requireNonNullElse(parts.getQueryParams().getFirst("password"), "");
        String command = isPostgres
                ? "psql -X -h $0 -p $1 -U $2 -d $3 " + psqlOptions + " -f script.sql"
                : "mariadb --no-defaults --protocol=tcp -h $0 -P $1 -u $2 $3 < script.sql";
        return new Shell(folder, Map.of("PGPASSWORD", password, "MYSQL_PWD", password))
                .run(
                        "bash",
                        "-c",
                        command,
                        parts.getHost(),
                        String.valueOf(parts.getPort()),
                        parts.getQueryParams().getFirst("user"),
                        parts.getPathSegments().getFirst());
    }

    /** Checks the session before the commit, as a later migration in the same transaction would see it. */
    void applyAndCompareSession(String script) throws SQLException {
        String session = isPostgres
                ? "select current_setting('search_path') || current_setting('lock_timeout') || current_user || pg_current_xact_id()"
                : "select concat_ws(' ', database(), @@sql_mode, @@character_set_client, @@collation_connection, @bookpost_check, @bookpost_ddl)";
        try (Connection connection = Jdbc.begin(new DriverManagerDataSource(url + "&allowMultiQueries=true"))) {
            List<String> before = Jdbc.query(connection, session);
            Jdbc.query(connection, script);
            assertThat(Jdbc.query(connection, session)).isEqualTo(before);
            connection.commit();
        }
    }

    Flyway applicationsFlyway(String script) throws IOException {
        return Flyway.configure()
                .dataSource(admin)
                .locations(migration("V1__outbox.sql", script))
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .load();
    }

    /** Runs it as Spring Boot would, with the change that the manual describes. */
    void applyWithLiquibase(String script) throws Exception {
        Path changes = Files.createTempDirectory(folder, "changes");
        Files.writeString(changes.resolve("outbox.sql"), script);
        Files.writeString(changes.resolve("changelog.yaml"), """
                databaseChangeLog:
                - changeSet:
                    id: %s
                    author: shop
                    changes:
                    - sqlFile:
                        path: outbox.sql
                        splitStatements: %s
                """.formatted(changes.getFileName(), !isPostgres));
        try (URLClassLoader files =
                new URLClassLoader(new URL[] {changes.toUri().toURL()}, null)) {
            InitializingBean liquibase = BeanUtils.instantiateClass(
                    Class.forName("liquibase.integration.spring.SpringLiquibase"), InitializingBean.class);
            new BeanWrapperImpl(liquibase)
                    .setPropertyValues(Map.of(
                            "dataSource",
                            admin,
                            "changeLog",
                            "classpath:changelog.yaml",
                            "resourceLoader",
                            new DefaultResourceLoader(files)));
            liquibase.afterPropertiesSet();
        }
    }

    private String migration(String name, String sql) throws IOException {
        Path location = Files.createTempDirectory(folder, "migrations");
        Files.writeString(location.resolve(name), sql);
        return "filesystem:" + location;
    }

    FluentConfiguration outboxsFlyway() {
        FluentConfiguration flyway = Flyway.configure().dataSource(admin).locations(released());
        return isPostgres
                ? flyway.defaultSchema("bookpost").table("flyway_outbox")
                : flyway.table("bookpost_flyway").placeholders(Map.of("prefix", "bookpost_"));
    }

    private String released() {
        return "classpath:" + (isPostgres ? MigrationFolder.POSTGRESQL : MigrationFolder.MYSQL).path();
    }

    /** Returns how many migrations a release with one more applies. */
    int migrateToALaterRelease() throws IOException {
        String later = migration("V999__later.sql", "create table later (id int)");
        return outboxsFlyway().locations(released(), later).load().migrate().migrationsExecuted;
    }

    /** Describes everything of the outbox, including the table of its history. */
    List<String> schema() {
        if (isPostgres) {
            return Jdbc.query(admin, POSTGRES_SCHEMA);
        }
        return Jdbc.query(admin, "show tables like 'bookpost%'").stream()
                .map(this::definitionOf)
                .toList();
    }

    private String definitionOf(String table) {
        return new JdbcTemplate(admin).queryForObject("show create table " + table, (row, number) -> row.getString(2));
    }

    List<String> emails() {
        return schema().isEmpty()
                ? List.of()
                : Jdbc.query(
                        admin,
                        "select concat_ws(' ', id, recipient, state, payload) from "
                                + (isPostgres ? "bookpost.email_outbox" : "bookpost_email") + " order by seq");
    }

    List<String> history() {
        return Jdbc.query(
                admin,
                "select concat_ws(' ', version, description, type, script, checksum, success) from " + historyTable()
                        + " where type = 'SQL' order by installed_rank");
    }

    /** Returns what new sessions of this database inherit. */
    List<String> settings() {
        return Jdbc.query(admin, isPostgres ? """
                        select setrole || setconfig::text from pg_db_role_setting join pg_database on oid = setdatabase
                        where datname = current_database() union all select current_setting('search_path')""" : "select @@sql_mode");
    }

    @Override
    public void close() {
        if (user != null) {
            if (isPostgres) {
                Jdbc.query(admin, "drop owned by " + user);
            }
            Jdbc.query(admin, "drop user " + user);
        }
    }
}
