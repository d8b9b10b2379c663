package dev.bookpost.tests;

import dev.bookpost.tests.ChaosEmails.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

/** A mail server of changing moods that records every answer it gives to an email. */
final class ChaosRelay implements AutoCloseable {

    enum Mood { ACCEPTS, REFUSES, IS_SLOW, ANSWERS_TOO_LATE, THROTTLES, THROTTLES_IN_UNKNOWN_WORDS }

    enum Answer {
        ACCEPTED(250, "Ok"),
        THROTTLED(454, "Throttling failure: Maximum sending rate exceeded."),
        TRY_AGAIN(451, "4.3.0 Try again"),
        UNKNOWN(559, "Easy there"),
        NOT_THIS_ONE(554, "5.7.1 Not this one"),
        INVALID_CONTENT(552, "5.3.4 Message too big"),
        NO_SUCH_USER(550, "5.1.1 User unknown");

        private final int code;
        private final String text;

        Answer(int code, String text) {
            this.code = code;
            this.text = text;
        }

        int code() {
            return code;
        }

        /** Whether the rules ever count it as a failed attempt. */
        boolean mayCount() {
            return this != ACCEPTED && this != THROTTLED;
        }
    }

    private static final Pattern ID = Pattern.compile("(?mi)^Message-ID:\\s*<([0-9a-f-]{36})[.@]");
    private static final long SECOND = 1_000_000_000;

    /** As many as would make an email dead if they counted. */
    private static final int THROTTLED_TIMES = 3;

    private final Map<UUID, List<Answer>> afterData = new ConcurrentHashMap<>();

    /** By recipient, because the id is not known yet. Only recipients of a single email are refused. */
    private final Map<String, List<Answer>> atRecipient = new ConcurrentHashMap<>();

    private final Random random;
    private volatile Mood mood = Mood.ACCEPTS;
    private final SMTPServer server = SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .messageHandlerFactory(context -> new Conversation())
            .build();

    ChaosRelay(long seed) {
        random = new Random(seed);
        server.start();
    }

    private final class Conversation implements MessageHandler {

        private Kind kind = Kind.ORDINARY;

        @Override
        public void from(String sender) {}

        @Override
        public void recipient(String recipient) throws RejectException {
            kind = Kind.of(recipient);
            List<Answer> earlier = atRecipient.computeIfAbsent(recipient, key -> new CopyOnWriteArrayList<>());
            if (kind == Kind.NO_SUCH_USER) {
                give(Answer.NO_SUCH_USER, earlier);
            } else if (kind == Kind.THROTTLED_AT_RCPT && earlier.size() < THROTTLED_TIMES) {
                give(Answer.THROTTLED, earlier);
            }
        }

        @Override
        public String data(InputStream source) throws RejectException, IOException {
            Matcher id = ID.matcher(new String(source.readAllBytes(), StandardCharsets.US_ASCII));
            UUID email = id.find() ? UUID.fromString(id.group(1)) : new UUID(0, 0); // which was never enqueued
            List<Answer> earlier = afterData.computeIfAbsent(email, key -> new CopyOnWriteArrayList<>());
            Mood present = kind == Kind.ANSWERED_TOO_LATE && earlier.isEmpty() ? Mood.ANSWERS_TOO_LATE : mood;
            give(choose(kind, earlier, present), earlier);
            if (present == Mood.IS_SLOW) {
                LockSupport.parkNanos(SECOND);
            } else if (present == Mood.ANSWERS_TOO_LATE) {
                LockSupport.parkNanos(3 * SECOND); // the sender never hears that the email was accepted
            }
            return null;
        }

        @Override
        public void done() {}
    }

    private Answer choose(Kind kind, List<Answer> earlier, Mood mood) {
        boolean overLimit = random.nextBoolean();
        Answer byMood = switch (mood) {
            case REFUSES -> Answer.TRY_AGAIN;
            case THROTTLES -> overLimit ? Answer.THROTTLED : Answer.ACCEPTED;
            case THROTTLES_IN_UNKNOWN_WORDS -> overLimit ? Answer.UNKNOWN : Answer.ACCEPTED;
            default -> Answer.ACCEPTED;
        };
        return switch (kind) {
            case ALWAYS_REFUSED -> Answer.NOT_THIS_ONE;
            case INVALID_CONTENT -> Answer.INVALID_CONTENT;
            case THROTTLED -> Collections.frequency(earlier, Answer.THROTTLED) < THROTTLED_TIMES ? Answer.THROTTLED : byMood;
            case UNKNOWN_REPLY -> earlier.isEmpty() ? Answer.UNKNOWN : byMood;
            default -> byMood;
        };
    }

    private static void give(Answer answer, List<Answer> record) throws RejectException {
        record.add(answer);
        if (answer != Answer.ACCEPTED) {
            throw new RejectException(answer.code, answer.text);
        }
    }

    void behave(Mood next) {
        mood = next;
    }

    int port() {
        return server.getPortAllocated();
    }

    /** The emails whose contents arrived, whether or not they were accepted. */
    Set<UUID> seen() {
        return afterData.keySet();
    }

    List<Answer> answers(UUID email, String recipient) {
        return Stream.concat(
                        atRecipient.getOrDefault(recipient, List.of()).stream(),
                        afterData.getOrDefault(email, List.of()).stream())
                .toList();
    }

    @Override
    public void close() {
        server.stop();
    }
}
