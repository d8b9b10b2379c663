package dev.bookpost.tests.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.settings.DatabaseUrl;
import dev.bookpost.db.LocalPostgres;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemCertificatesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"sslrootcert=system", "sslmode=require&sslrootcert=system", "sslrootcert=system&sslmode=prefer"})
    void the_system_certificates_always_come_with_full_verification(String query) {
        assertThat(DatabaseUrl.parse("postgres://db.example/studio?" + query)
                        .orElseThrow()
                        .jdbcUrl())
                .isEqualTo("jdbc:postgresql://db.example/studio?sslmode=verify-full"
                        + "&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory");
    }

    @Test
    @Tag("full")
    @Tag("servers")
    void only_a_trusted_certificate_for_the_right_host_is_accepted(@TempDir Path folder) throws Exception {
        Shell shell = new Shell(folder, Map.of("JAVA_HOME", System.getProperty("java.home")));
        shell.run("sh", "-ec", """
                        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout server.key -out server.crt
                        "$JAVA_HOME/bin/keytool" -importcert -noprompt -file server.crt -keystore trusted -storepass secret
                        """).expect(0);
        String trust = "-Djavax.net.ssl.trustStorePassword=secret -Djavax.net.ssl.trustStore=" + folder + "/trusted";
        try (LocalPostgres server = LocalPostgres.temporary()) {
            Sql database = new Sql(server.url("postgres"));
            for (String file : new String[] {"server.key", "server.crt"}) {
                database.execute("copy (select string_to_table('%s', chr(10))) to program 'umask 077; cat > %s'"
                        .formatted(Files.readString(folder.resolve(file)), file));
            }
            database.execute("alter system set ssl = on");
            database.execute("select pg_reload_conf()");
            Eventually.until(() -> database.value("show ssl").equals("on"));
            String url = database.url() + "&sslrootcert=system";

            assertThat(migrate(url, "")).contains("PKIX");
            assertThat(migrate(url.replace("localhost", "127.0.0.1"), trust)).contains("could not be verified");
            assertThat(migrate(url, trust)).doesNotContain("Could not");
            assertThat(database.tables()).contains("booking");
        }
    }

    private static String migrate(String url, String javaOptions) throws IOException {
        ProcessBuilder command = Cli.process("128m", "migrate", "--db-url", url);
        command.environment().put("JAVA_TOOL_OPTIONS", javaOptions);
        return new String(command.start().getInputStream().readAllBytes(), UTF_8);
    }
}
