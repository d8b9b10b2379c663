package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.MailState;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The states as operators tell them apart. */
@NullMarked
public enum Tab {
    ALL,
    WAITING,
    SENT,
    DEAD,
    /** No index finds these, so they are listed only on request, and {@link EmailQueries#countByTab} leaves them out. */
    EXPIRED,
    /** The open losses, whatever their state. They too are counted only on request. */
    UNDELIVERED;

    /** Returns null for all states. */
    public @Nullable Set<MailState> states() {
        return switch (this) {
            case ALL, UNDELIVERED -> null;
            case WAITING -> EnumSet.of(MailState.PENDING, MailState.SENDING, MailState.PUBLISHED);
            case SENT -> EnumSet.of(MailState.SENT);
            case DEAD -> EnumSet.of(MailState.DEAD);
            case EXPIRED -> EnumSet.of(MailState.EXPIRED);
        };
    }
}
