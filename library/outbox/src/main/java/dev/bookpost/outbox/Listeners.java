package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.events.EmailEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The application's listeners, called as one. */
@NullMarked
record Listeners(List<OutboxListener> listeners, @Nullable Consumer<String> onComplaint)
        implements Consumer<EmailEvent> {

    boolean isEmpty() {
        return listeners.isEmpty() && onComplaint == null;
    }

    /** Calls every listener, even after one has failed, and then throws if any has. */
    @Override
    public void accept(EmailEvent event) {
        OutboxEvent shown = new OutboxEvent(
                OutboxEvent.Type.valueOf(event.type().name()),
                event.emailId(),
                event.kind(),
                event.recipient(),
                event.reason(),
                event.reference(),
                event.explanation());
        List<OutboxListener> all = new ArrayList<>(listeners);
        if (onComplaint != null && event.type() == EmailEvent.Type.COMPLAINED && event.isVerified()) {
            all.addFirst(complaint -> onComplaint.accept(complaint.recipient()));
        }
        Throwable failure = null;
        for (OutboxListener listener : all) {
            try {
                listener.onEvent(shown);
            } catch (Throwable e) {
                failure = Objects.requireNonNullElse(failure, e);
            }
        }
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }
}
