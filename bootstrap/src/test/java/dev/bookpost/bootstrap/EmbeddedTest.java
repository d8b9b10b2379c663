package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EmbeddedTest {

    /** Shared, because unpacking takes seconds. */
    @TempDir
    private static Path binaries;

    private Path folder;

    @BeforeEach
    void createFolder(@TempDir Path parent) throws IOException {
        folder = Files.createDirectory(parent.resolve("Ann's data"));
        Files.setPosixFilePermissions(binaries, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.createSymbolicLink(folder.resolve("postgres-binaries"), binaries);
    }

    @Test
    void the_embedded_database_keeps_its_data_and_the_rights_of_its_folder() throws IOException {
        Set<PosixFilePermission> rights = PosixFilePermissions.fromString("rwxr-xr-x");
        Files.setPosixFilePermissions(folder, rights);
        try (PostgresServer server = PostgresServer.start(folder)) {
            DSL.using(server.url()).execute("create table kept (number int)");
            assertThat(PostgresServer.running(folder)).contains(server.url());
            String withoutPassword = server.url().replaceFirst("&password=.*", "");
            assertThatThrownBy(() -> DSL.using(withoutPassword)).hasMessageContaining("password");
        }
        try (PostgresServer server = PostgresServer.start(folder)) {
            assertThat(DSL.using(server.url()).fetchCount(DSL.table("kept"))).isZero();
        }
        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(rights);
    }

    @Test
    void no_other_user_of_the_machine_can_exchange_the_programs_of_the_database() throws Exception {
        PostgresServer.start(folder).close();
        assertThat(Files.getPosixFilePermissions(folder.resolve("postgres-binaries")))
                .doesNotContain(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);
    }

    @Test
    void data_of_another_major_version_is_explained_and_left_alone() throws IOException {
        Path data = Files.createDirectory(folder.resolve("postgres"));
        Files.writeString(data.resolve("PG_VERSION"), "14\n");
        assertThatThrownBy(() -> PostgresServer.start(folder))
                .hasMessageContainingAll("written by PostgreSQL 14", "embeds PostgreSQL 18", "BOOKPOST_DB_URL");
        assertThat(data.toFile().list()).containsExactly("PG_VERSION");
    }

    @Test
    void what_an_interrupted_start_leaves_behind_is_removed() throws IOException {
        Path draft = Files.createDirectories(folder.resolve(".postgres.initdb-123/base"));
        Files.writeString(draft.resolveSibling("PG_VERSION"), "18\n");
        PostgresServer.start(folder).close();
        assertThat(draft.getParent()).doesNotExist();

        Files.createFile(folder.resolve("postgres/postmaster.pid")); // killed before it wrote its process id
        PostgresServer.start(folder).close();
    }

    @Test
    void an_incomplete_data_directory_is_explained_and_left_alone() throws IOException {
        Path base = Files.createDirectories(folder.resolve("postgres/base"));
        assertThatThrownBy(() -> PostgresServer.start(folder)).hasMessageContaining("move the directory away");

        Files.writeString(base.resolveSibling("PG_VERSION"), "18\n");
        assertThatThrownBy(() -> PostgresServer.start(folder)).hasMessageContaining("move the directory away");
        assertThat(base.getParent().toFile().list()).contains("base", "PG_VERSION");
    }

    @Test
    void a_data_directory_that_cannot_be_created_names_the_setting() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        assertThatThrownBy(() -> PostgresServer.start(file)).hasMessageContaining("BOOKPOST_DATA_DIR");
    }

    @Test
    void a_failed_start_gives_the_reason_and_can_be_repeated() throws IOException {
        Path data = Files.createDirectory(folder.resolve("postgres"));
        if (System.getProperty("user.name").equals("root")) { // then PostgreSQL runs as nobody, as in a container
            Files.setAttribute(data, "unix:uid", 65_534);
        }
        Files.writeString(folder.resolve("postgres-password.txt"), "from-the-first-release\n");
        PostgresServer.start(folder).close();

        Files.writeString(data.resolve("postgresql.auto.conf"), "no_such_setting = 1\n");
        assertThatThrownBy(() -> PostgresServer.start(folder)).hasMessageContaining("no_such_setting");

        Files.writeString(data.resolve("postgresql.auto.conf"), "");
        try (PostgresServer server = PostgresServer.start(folder)) {
            assertThat(server.password()).isEqualTo("from-the-first-release");
            assertThat(DSL.using(server.url()).fetchValue("show fsync")).isEqualTo("on");
        }
    }
}
