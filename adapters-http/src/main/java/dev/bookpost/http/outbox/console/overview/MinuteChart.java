package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.domain.outbox.health.Overview.Minute;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The chart of how many emails were sent, and how many waited, in each minute of the last hour. */
public record MinuteChart(List<Minute> minutes, Instant now) {

    private static final int MINUTES = 60;

    /** Returns the most emails in one minute of the last hour. */
    public int peak() {
        return minutes.stream()
                .mapToInt(minute -> minute.sent() + minute.waiting())
                .max()
                .orElse(0);
    }

    /** Returns the bars of all minutes as one SVG path, in a box of 240 by 100. Waiting emails stand on the sent ones. */
    public String bars(boolean waiting) {
        StringBuilder path = new StringBuilder();
        Instant first = now.truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(MINUTES - 1));
        int peak = peak();
        for (Minute minute : minutes) {
            long x = 4 * Duration.between(first, minute.at()).toMinutes();
            int sent = 100 * minute.sent() / peak;
            int height = waiting ? 100 * minute.waiting() / peak : sent;
            if (x >= 0 && height > 0) {
                path.append("M" + x + " " + (waiting ? 100 - sent : 100) + "v-" + height + "h3v" + height + "z");
            }
        }
        return path.toString();
    }
}
