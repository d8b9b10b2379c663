package dev.bookpost.bootstrap;

import dev.bookpost.kafka.embedded.LocalKafka;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A Kafka broker of our own that keeps its data. It is a process of its own, to keep its libraries away from ours. */
public record KafkaServer(Process process, String address) implements AutoCloseable {

    public static KafkaServer start(Path dataDir) throws IOException {
        return start(dataDir, LocalKafka.freeAddress(), "");
    }

    static KafkaServer start(Path dataDir, String address, String extraConfig) throws IOException {
        URI classes = URI.create(KafkaServer.class.getProtectionDomain().getCodeSource().getLocation().toString());
        Path libraries = Path.of(classes).resolveSibling("lib-kafka");
        return new KafkaServer(LocalKafka.start(dataDir, address, extraConfig, libraries), address);
    }

    /** Keeps a normal start from being reported as an outage. After 30 seconds, it is one, and the service goes on. */
    void awaitListening() {
        URI broker = URI.create("tcp://" + address);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (System.nanoTime() - deadline < 0) {
            try {
                new Socket(broker.getHost(), broker.getPort()).close();
                return;
            } catch (IOException notYet) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    @Override
    public void close() throws IOException {
        LocalKafka.stop(process);
    }
}
