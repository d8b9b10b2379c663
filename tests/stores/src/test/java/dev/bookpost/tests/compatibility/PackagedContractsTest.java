package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.jdbc.Dbms;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contracts of the stores and the console, with the packaged library. See {@link PackagedContracts}. */
@Tag("slow")
class PackagedContractsTest {

    @TempDir
    Path folder;

    /** Our copy of jOOQ reads the application's file too, by reflection. */
    @Test
    void beside_an_applications_jooq_settings() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("jooq-settings.xml"), """
                <settings>
                  <renderLocale>en</renderLocale>
                  <diagnosticsConnection>OFF</diagnosticsConnection>
                  <parseSearchPath><schema><schema>shop</schema></schema></parseSearchPath>
                </settings>
                """);

        PackagedContracts.assertPasses(folder, Dbms.H2, "store.RefusedRowsContract");
    }

    /** The JDK finds an enum's constants by reflection, and the contracts do not reach every {@code EnumSet}. */
    @Test
    void an_enum_whose_values_nothing_calls_keeps_its_constants() throws IOException, ClassNotFoundException {
        URL[] jar = {PackagedJars.of("outbox").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader())) {
            assertThat(loader.loadClass("dev.bookpost.shaded.jooq.LanguageContext")
                            .getEnumConstants())
                    .isNotEmpty();
        }
    }

    @Test
    @Tag("full")
    @Tag("databases")
    void on_h2() throws IOException, InterruptedException {
        PackagedContracts.assertPass(folder, Dbms.H2);
    }

    @Test
    @Tag("full")
    @Tag("databases")
    void on_postgresql() throws IOException, InterruptedException {
        PackagedContracts.assertPass(folder, Dbms.POSTGRESQL);
    }

    @Test
    @Tag("full")
    @Tag("databases")
    void on_mariadb() throws IOException, InterruptedException {
        PackagedContracts.assertPass(folder, Dbms.MARIADB);
    }

    @Test
    @Tag("full")
    @Tag("mysql")
    void on_mysql() throws IOException, InterruptedException {
        PackagedContracts.assertPass(folder, Dbms.MYSQL);
    }
}
