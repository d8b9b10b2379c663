package dev.bookpost.tests.spring.packaged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.spring.RecordingServer;
import dev.bookpost.tests.spring.shop.Shop;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.springframework.util.FileSystemUtils;

/** {@link Shop} in a process of its own, with a 256 MB heap. */
final class ShopProcess implements AutoCloseable {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path log;
    private final Process process;
    private final int port;

    ShopProcess(
            List<Path> jars,
            String databaseUrl,
            RecordingServer server,
            List<String> javaOptions,
            List<String> properties)
            throws IOException {
        Path folder = Files.createTempDirectory(server.keyStore.getParent(), "shop");
        String classes = Shop.class.getPackageName().replace('.', '/');
        FileSystemUtils.copyRecursively(
                Path.of(URI.create(Shop.class.getResource("").toString())), folder.resolve(classes));
        log = folder.resolve("log");
        port = Ports.next();
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Djavax.net.ssl.trustStore=" + server.keyStore,
                "-Djavax.net.ssl.trustStorePassword=" + RecordingServer.PASSWORD,
                "-cp",
                Stream.concat(Stream.of(folder), jars.stream())
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator)),
                Shop.class.getName(),
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--spring.datasource.url=" + databaseUrl,
                "--spring.jpa.hibernate.ddl-auto=update",
                "--spring.mail.host=127.0.0.1",
                "--spring.mail.port=" + server.port(),
                "--spring.mail.username=login@shop.example",
                "--spring.mail.password=secret",
                "--spring.mail.test-connection=true",
                "--management.endpoint.health.group.email.include=mail",
                "--bookpost.outbox.mail-sender=true"));
        command.addAll(1, javaOptions);
        for (String property : properties) {
            command.removeIf(given -> given.startsWith("--" + property.split("=")[0] + "="));
            command.add("--" + property);
        }
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await(() -> log().contains("Started Shop"));
        } catch (AssertionError e) {
            process.destroyForcibly();
            throw e;
        }
    }

    void await(BooleanSupplier condition) {
        Eventually.within(Duration.ofMinutes(4), () -> !process.isAlive() || condition.getAsBoolean());
        assertThat(process.isAlive()).as(this::log).isTrue();
    }

    String log() {
        return Assertions.contentOf(log.toFile(), UTF_8);
    }

    HttpRequest.Builder post(String path) {
        return get(path).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString("{}"));
    }

    HttpRequest.Builder get(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    /** Completes with the body, if the status is the expected one. */
    CompletableFuture<String> send(HttpRequest.Builder request, int status) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> {
                    assertThat(response.statusCode()).as(this::log).isEqualTo(status);
                    return response.body();
                });
    }

    @Override
    public void close() {
        http.shutdownNow();
        process.destroy();
        process.onExit().join();
    }
}
