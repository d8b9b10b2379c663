package dev.bookpost.http.outbox.console.bulk;

import java.util.List;
import java.util.Map;

/**
 * Shows how far a long action has come.
 *
 * @param fields continue it
 */
public record ProgressPage(BulkForm form, int handled, int expected, Map<String, List<String>> fields) {

    public String title() {
        return form.text(".running", 0);
    }

    public boolean knowsTotal() {
        return expected > 0 && handled <= expected;
    }
}
