package dev.bookpost.http.outbox.console.overview;

import java.util.Optional;

/** The panel at the top of Overview. It describes the flow of emails, unless this process cannot write to its database. */
public sealed interface StatePanel permits FlowPanel, WriteFailurePanel {

    /** Returns the CSS class of the panel. */
    String tone();

    /** Returns the key of the text that gives the state in a few words. */
    String summaryKey();

    /** Returns the state in a sentence. Delayed or lost emails can take its place. */
    String headline();

    /** Returns what to do about a stop, a slowdown or delayed emails. */
    Optional<String> advice();

    /** Whether the headline says that sending is paused. */
    default boolean showsPause() {
        return false;
    }

    /** Whether emails are being sent through the primary provider, none is delayed, and no loss needs attention. */
    default boolean isAllWell() {
        return false;
    }

    /** Whether some emails are stuck, although the dispatchers report nothing that would explain it. */
    default boolean showsDelayed() {
        return false;
    }

    /** Returns the loss that is the headline's largest text, unless a stop or a delay matters more. */
    default Optional<LossLines.Line> leadingLoss() {
        return Optional.empty();
    }

    /** Whether the mail server's last error explains the headline. */
    default boolean showsLastError() {
        return false;
    }

    /** Whether emails are being sent too slowly, so that it helps to know when the queue will be empty. */
    default boolean showsEstimate() {
        return false;
    }

    /** Whether resuming or retrying now could help. */
    default boolean offersRetry() {
        return false;
    }

    /** Whether this process has sent emails that it cannot record. */
    default boolean warnsAgainstRestart() {
        return false;
    }
}
