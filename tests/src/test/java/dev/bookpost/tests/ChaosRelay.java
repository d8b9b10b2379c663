package dev.bookpost.tests;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

/** A relay of changing moods that counts what it has accepted. */
final class ChaosRelay implements AutoCloseable {

    enum Mood { ACCEPTS, REFUSES, IS_SLOW, ANSWERS_TOO_LATE, THROTTLES }

    private static final Pattern ID = Pattern.compile("(?mi)^Message-ID:\\s*<([0-9a-f-]{36})[.@]");
    private static final long SECOND = 1_000_000_000;

    private final Map<UUID, Integer> delivered = new ConcurrentHashMap<>();
    private volatile Mood mood = Mood.ACCEPTS;
    private final SMTPServer server = SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .messageHandler((context, from, to, source) -> receive(source))
            .build();

    ChaosRelay() {
        server.start();
    }

    private void receive(byte[] source) throws RejectException {
        Mood present = mood;
        if (present == Mood.REFUSES) {
            throw new RejectException(451, "4.3.0 Try again");
        }
        if (present == Mood.THROTTLES && ThreadLocalRandom.current().nextBoolean()) {
            throw new RejectException(454, "Throttling failure: Maximum sending rate exceeded.");
        }
        if (present == Mood.IS_SLOW) {
            LockSupport.parkNanos(SECOND);
        }
        Matcher id = ID.matcher(new String(source, StandardCharsets.US_ASCII));
        if (id.find()) {
            delivered.merge(UUID.fromString(id.group(1)), 1, Integer::sum);
        }
        if (present == Mood.ANSWERS_TOO_LATE) {
            LockSupport.parkNanos(3 * SECOND); // the sender never hears that the mail was accepted
        }
    }

    void behave(Mood next) {
        mood = next;
    }

    int port() {
        return server.getPortAllocated();
    }

    /** How often each mail was accepted. */
    Map<UUID, Integer> delivered() {
        return delivered;
    }

    @Override
    public void close() {
        server.stop();
    }
}
