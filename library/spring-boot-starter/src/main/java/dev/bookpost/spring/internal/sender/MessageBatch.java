package dev.bookpost.spring.internal.sender;

import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.internal.transaction.EmailBatch;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.mail.MailParseException;
import org.springframework.mail.MailSendException;

/**
 * The messages of one call of {@code send}. An invalid one fails alone and the others are queued, just as a mail server would refuse
 * only that one. A failure always names every message that was not queued, because a caller may send only those again.
 */
@NullMarked
final class MessageBatch {

    /** Turns the message at an index into an email. */
    interface Converter {
        OutgoingEmail toEmail(int index) throws IOException, MessagingException;
    }

    private final Object[] messages;
    private final Consumer<EmailBatch> outbox;
    private final NavigableMap<Integer, OutgoingEmail> converted = new TreeMap<>();
    private final NavigableMap<Integer, Exception> failed = new TreeMap<>();

    /** Takes the messages as the application gave them, and the outbox. */
    MessageBatch(Object[] messages, Consumer<EmailBatch> outbox) {
        this.messages = messages.clone();
        this.outbox = outbox;
    }

    void enqueue(Converter converter) {
        for (int i = 0; i < messages.length; i++) {
            try {
                converted.put(i, converter.toEmail(i));
            } catch (IOException | MessagingException | IllegalArgumentException e) {
                refuse(i, e);
            }
        }
        try {
            outbox.accept(new EmailBatch(List.copyOf(converted.values()), this::refuse));
        } catch (DataAccessException e) {
            String advice = e instanceof InvalidDataAccessResourceUsageException ? ": " + e.getMessage() : "";
            converted.keySet().forEach(index -> failed.putIfAbsent(index, notQueued()));
            throw new MailSendException("Could not store the message in the outbox" + advice, e, failedMessages());
        }
        if (!failed.isEmpty()) {
            throw new MailSendException(failedMessages());
        }
    }

    /** Only the outbox knows of some mistakes, such as a missing sender. */
    private void refuse(OutgoingEmail email, IllegalArgumentException cause) {
        converted.forEach((index, each) -> {
            if (each.equals(email)) {
                refuse(index, cause);
            }
        });
    }

    private void refuse(int index, Exception cause) {
        MailParseException invalid =
                new MailParseException("Could not enqueue the message: " + cause.getMessage(), cause);
        if (messages.length == 1) {
            throw invalid;
        }
        failed.put(index, invalid);
    }

    /** Returns the exception for a call of which nothing can be queued. */
    MailSendException refuseAll(String why) {
        IntStream.range(0, messages.length).forEach(index -> failed.put(index, notQueued()));
        return new MailSendException(why, null, failedMessages());
    }

    private static Exception notQueued() {
        return new IllegalStateException("Not queued");
    }

    private Map<Object, Exception> failedMessages() {
        Map<Object, Exception> byMessage = new LinkedHashMap<>();
        failed.forEach((index, failure) -> byMessage.put(messages[index], failure));
        return byMessage;
    }
}
