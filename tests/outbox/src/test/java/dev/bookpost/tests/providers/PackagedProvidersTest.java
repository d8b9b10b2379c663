package dev.bookpost.tests.providers;

import dev.bookpost.tests.compatibility.PackagedContracts;
import dev.bookpost.tests.jdbc.Dbms;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The providers' contract, with the packaged library. See {@link PackagedContracts}. */
@Tag("slow")
class PackagedProvidersTest {

    @TempDir
    Path folder;

    @Test
    void on_h2() throws IOException, InterruptedException {
        PackagedContracts.assertPasses(folder, Dbms.H2, "providers.ProviderContract");
    }

    @Test
    @Tag("full")
    @Tag("databases")
    void on_mariadb() throws IOException, InterruptedException {
        PackagedContracts.assertPasses(folder, Dbms.MARIADB, "providers.ProviderContract");
    }

    @Test
    @Tag("full")
    @Tag("mysql")
    void on_mysql() throws IOException, InterruptedException {
        PackagedContracts.assertPasses(folder, Dbms.MYSQL, "providers.ProviderContract");
    }
}
