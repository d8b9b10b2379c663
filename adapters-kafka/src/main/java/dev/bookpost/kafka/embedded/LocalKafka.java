package dev.bookpost.kafka.embedded;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/** Runs a Kafka broker on loopback, for the demo and the tests. It is a child process, to keep its libraries away from ours. */
@NullMarked
public final class LocalKafka {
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

    /** The range is below the ephemeral ports, which the system could give to another socket while the broker starts. */
    private static final int FIRST_PORT = 20_000;

    private static final int PORT_COUNT = 12_000;

    private static int previousPort = FIRST_PORT + ThreadLocalRandom.current().nextInt(PORT_COUNT);

    private LocalKafka() {}

    /**
     * Returns before the broker listens. {@link #stop} stops it.
     *
     * @param libraries a directory with those of the broker's jars that are not on our class path
     */
    public static Process start(Path dataDir, String address, String extraConfig, Path libraries) throws IOException {
        Path data = Files.createDirectories(dataDir.toAbsolutePath().resolve("kafka"));
        Files.writeString(data.resolve("server.properties"), CONFIG.formatted(address, freeAddress()) + extraConfig);
        Files.writeString(data.resolve("meta.properties"), IDS);
        String classPath = libraries.toAbsolutePath() + "/*:" + System.getProperty("java.class.path");
        return new ProcessBuilder(
                        "sh",
                        "-c",
                        END_WITH_PARENT,
                        "sh",
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        "kafka.Kafka",
                        "server.properties")
                .directory(data.toFile())
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("broker.log").toFile())
                .start();
    }

    /** Stops a broker that {@link #start} started, and waits until it has exited. */
    public static void stop(Process broker) throws IOException {
        broker.getOutputStream().close();
        broker.onExit().join();
    }

    /** Returns a free address, and a different one on each call. */
    public static synchronized String freeAddress() throws IOException {
        for (int tried = 1; ; tried++) {
            previousPort = FIRST_PORT + (previousPort + 1 - FIRST_PORT) % PORT_COUNT;
            try (ServerSocket socket = new ServerSocket(previousPort, 1, InetAddress.getLoopbackAddress())) {
                return "127.0.0.1:" + socket.getLocalPort();
            } catch (BindException inUse) {
                if (tried == PORT_COUNT) {
                    throw inUse;
                }
            }
        }
    }
}
