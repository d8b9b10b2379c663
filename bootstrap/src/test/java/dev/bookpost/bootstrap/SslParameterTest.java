package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.bootstrap.settings.DatabaseUrl;
import dev.bookpost.tests.network.ServerSockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;
import org.postgresql.jdbc.SslMode;

/** A database URL that asks for TLS gets it, in any spelling of the parameter {@code ssl}. */
class SslParameterTest {

    private static final int TLS_REQUEST_BYTES = 8;

    @ParameterizedTest
    @CsvSource({
        "ssl=require, REQUIRE",
        "ssl=1, REQUIRE",
        "ssl=on, REQUIRE",
        "ssl=no-verify, REQUIRE",
        "ssl=verify-ca, VERIFY_CA",
        "ssl=Verify-Full, VERIFY_FULL",
        "ssl=true, VERIFY_FULL",
        "ssl, VERIFY_FULL",
        "ssl=false, PREFER",
        "ssl=0, PREFER",
        "ssl=disable, PREFER",
        "sslmode=verify-full&ssl=1, VERIFY_FULL",
        "ssl=require&sslmode=disable, DISABLE",
        "ssl=1&sslrootcert=system, VERIFY_FULL"
    })
    void the_driver_understands_every_value(String query, SslMode expected) throws SQLException {
        String url = parse("db.example", query).jdbcUrl();

        assertThat(SslMode.of(Driver.parseURL(url, null))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl=require", "ssl=1", "ssl=verify-full"})
    void a_server_without_tls_is_sent_nothing(String query) throws Exception {
        try (var threads = Executors.newSingleThreadExecutor();
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Future<Integer> nextByte = threads.submit(() -> declineTls(server));
            var database = new PostgresDataSource(parse("127.0.0.1:" + server.getLocalPort(), query), "ann", "secret");

            assertThatThrownBy(database::getConnection).hasMessageContaining("does not support SSL");
            assertThat(nextByte.get()).isEqualTo(-1);
        }
    }

    private static int declineTls(ServerSocket server) throws IOException {
        try (Socket client = ServerSockets.acceptWhileOpen(server)) {
            client.getInputStream().readNBytes(TLS_REQUEST_BYTES);
            client.getOutputStream().write('N');
            return client.getInputStream().read();
        }
    }

    private static DatabaseUrl parse(String host, String query) {
        return DatabaseUrl.parse("postgres://" + host + "/studio?" + query).orElseThrow();
    }
}
