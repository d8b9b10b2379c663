package dev.bookpost.tests;

import dev.bookpost.kafka.internal.LocalKafka;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Path;

/** A real Kafka broker, for tests that do not have the service's {@code KafkaServer}. */
public record TestKafka(Process process, String address) implements AutoCloseable {
    private static final Path LIBRARIES = Shell.PROJECT.resolve("tests/outbox/target/lib-kafka");

    public static TestKafka start(Path folder) throws IOException {
        String address = "127.0.0.1:" + Ports.next();
        return new TestKafka(LocalKafka.start(folder, address, "", LIBRARIES), address);
    }

    @Override
    public void close() throws IOException {
        LocalKafka.stop(process);
    }
}
