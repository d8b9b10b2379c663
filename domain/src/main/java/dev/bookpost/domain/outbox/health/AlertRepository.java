package dev.bookpost.domain.outbox.health;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Remembers which alerts the operator has received, across processes. Each method is its own transaction. */
@NullMarked
public interface AlertRepository {

    /**
     * Reserves the right to announce that an alert is now active or over. The reservation expires after a short time.
     *
     * @return false if the operator already knows, or another process is telling them
     */
    boolean reserve(String kind, boolean active);

    /** Records that the announcement was delivered. */
    void confirm(String kind, boolean active);

    /** Keeps a reservation for this long instead of confirming it, for an alert that has no end but must not repeat sooner. */
    void silence(String kind, Duration time);

    /**
     * What the operator was last told about one kind of alert.
     *
     * @param age the time since then; negative while it is reserved or silenced
     */
    record State(boolean active, Duration age) {}

    /** Returns the alerts by kind. */
    Map<String, State> states();

    /** Returns the numbers that processes share about their reports, by name. */
    Map<String, Long> values();

    /** Stores counts, or times in microseconds since the epoch, together. No name is also a kind of alert. */
    void setValues(Map<String, Long> values);
}
