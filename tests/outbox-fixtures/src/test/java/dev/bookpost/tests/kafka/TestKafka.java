package dev.bookpost.tests.kafka;

import dev.bookpost.kafka.embedded.LocalKafka;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** A real Kafka broker, for tests that do not have the service's {@code KafkaServer}. */
public record TestKafka(Process process, String address) implements AutoCloseable {
    private static final Path LIBRARIES = Shell.PROJECT.resolve("tests/outbox-fixtures/target/lib-kafka");

    /** A broker that misses its heartbeats is taken offline. These brokers never restart, so they need no short session. */
    private static final String NO_FENCING = "broker.session.timeout.ms=300000\n";

    /** Returns once the broker answers. An outbox would take a slow start for an outage, and back off for up to a minute. */
    public static TestKafka start(Path folder) throws IOException {
        String address = "127.0.0.1:" + Ports.next();
        TestKafka broker = new TestKafka(LocalKafka.start(folder, address, NO_FENCING, LIBRARIES), address);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address, "default.api.timeout.ms", 300_000))) {
            admin.describeCluster()
                    .nodes()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (RuntimeException e) {
            broker.close();
            throw e;
        }
        return broker;
    }

    @Override
    public void close() throws IOException {
        LocalKafka.stop(process);
    }
}
