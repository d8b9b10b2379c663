package dev.bookpost.bootstrap;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A Kafka broker of our own that keeps its data. It is a process of its own, to keep its libraries away from ours. */
public record KafkaServer(Process process, String address) implements AutoCloseable {

    private static final String CONFIG = """
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://%1$s,CONTROLLER://%2$s
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@%2$s
            log.dirs=.
            auto.create.topics.enable=false
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=1
            group.initial.rebalance.delay.ms=0
            # or a broker that was killed cannot return for ten seconds
            broker.session.timeout.ms=1000
            broker.heartbeat.interval.ms=200
            """;

    /** Always the same, or the broker would not find its partitions again. */
    private static final String IDS = "version=1\nnode.id=1\ncluster.id=bookpost\ndirectory.id=UbsPa4W7Q5KmBwIdSecmYQ";

    /** The pipe from this process ends with it, even if it is killed. Signals such as Ctrl+C are for this process. */
    private static final String END_WITH_PARENT = "trap '' HUP INT TERM; \"$@\" & cat; kill -9 $!";

    public static KafkaServer start(Path dataDir) throws IOException {
        return start(dataDir, freeAddress(), "");
    }

    static KafkaServer start(Path dataDir, String address, String extraConfig) throws IOException {
        Path data = Files.createDirectories(dataDir.toAbsolutePath().resolve("kafka"));
        Files.writeString(data.resolve("server.properties"), CONFIG.formatted(address, freeAddress()) + extraConfig);
        Files.writeString(data.resolve("meta.properties"), IDS);
        URI classes = URI.create(KafkaServer.class.getProtectionDomain().getCodeSource().getLocation().toString());
        String libraries = Path.of(classes).resolveSibling("lib-kafka") + "/*:" + System.getProperty("java.class.path");
        ProcessBuilder broker = new ProcessBuilder(
                "sh", "-c", END_WITH_PARENT, "sh", System.getProperty("java.home") + "/bin/java", "-Xmx256m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", libraries, "kafka.Kafka", "server.properties");
        broker.directory(data.toFile()).redirectErrorStream(true).redirectOutput(data.resolve("broker.log").toFile());
        return new KafkaServer(broker.start(), address);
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

    static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
        process.onExit().join();
    }
}
