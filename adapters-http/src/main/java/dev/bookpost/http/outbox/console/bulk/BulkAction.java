package dev.bookpost.http.outbox.console.bulk;

import dev.bookpost.application.outbox.operations.Tab;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What the console can do with many emails at once. In a form, {@code do} has its name, and {@code -all} if it takes a whole search. */
public enum BulkAction {
    REQUEUE(Tab.DEAD, "requeue"),
    DISCARD(Tab.DEAD, "discard"),
    DISCARD_QUEUED(Tab.WAITING, "discard"),
    RESEND(Tab.UNDELIVERED, "requeue"),
    DISMISS(Tab.UNDELIVERED, "dismiss");

    private final Tab tab;
    private final String word;

    BulkAction(Tab tab, String word) {
        this.tab = tab;
        this.word = word;
    }

    public static List<BulkAction> offeredIn(Tab tab) {
        return Stream.of(values()).filter(action -> action.tab == tab).toList();
    }

    /** Any other text has always meant a requeue, unless it looks like a misspelled discard. */
    static BulkAction parse(String text) {
        return Stream.of(values())
                .filter(action -> action.formName().equals(text.replaceFirst("-all$", "")))
                .findAny()
                .orElseGet(() -> {
                    if (text.startsWith("dis")) {
                        throw ConsoleError.invalid("fault.unreadable", "do");
                    }
                    return REQUEUE;
                });
    }

    Tab tab() {
        return tab;
    }

    /** Returns the value of {@code do} for the ticked emails. */
    public String formName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the part of the keys of its texts. Operators see one word, "resend", for a requeue and for a copy. */
    public String word() {
        return word;
    }

    /** Whether it causes emails to be sent. */
    public boolean sends() {
        return this == REQUEUE || this == RESEND;
    }
}
