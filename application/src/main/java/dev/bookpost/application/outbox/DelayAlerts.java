package dev.bookpost.application.outbox;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.AlertRepository;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.OutboxActivity;
import dev.bookpost.domain.outbox.internal.DelayRule;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the operator about {@link DelayedEmails}, and about a forgotten pause. Each kind of cause is an alert of its own in the
 * store, so that a full mailbox that is retried for days cannot hide a blocked sender.
 *
 * @param post returns whether the message was delivered
 */
@NullMarked
record DelayAlerts(AlertRepository alerts, Predicate<String> post) {
    private static final String PREFIX = "delayed:";
    private static final Duration HOUR = Duration.ofHours(1);
    /** Emails follow a recovery within five minutes, unless their own sender is still failing. */
    private static final Duration CATCHING_UP = Duration.ofMinutes(6);

    /** Announces what is new. While sending has stopped, that alert speaks for these emails. */
    void check(DelayedEmails delayed, OutboxActivity activity, boolean isStopping, Instant now) {
        Map<String, AlertRepository.State> states = alerts.states();
        AlertRepository.State stopped =
                states.getOrDefault(AlertOperatorUseCase.STOPPED, new AlertRepository.State(false, HOUR));
        SequencedMap<String, String> messages = new LinkedHashMap<>();
        if (activity.stats().paused()) {
            if (activity.waiting() > 0
                    && now.isAfter(requireNonNullElse(activity.stats().pausedSince(), now)
                            .plus(HOUR))) {
                messages.put(
                        PREFIX + "PAUSED",
                        "Email sending has been paused for over an hour. Queued emails: " + activity.waiting() + ".");
                announceNew(messages, states);
            }
        } else if (stopped.active()) {
            active(states, state -> true).forEach(kind -> alerts.confirm(kind, false));
        } else if (!isStopping && delayed.count() == 0) {
            List<String> over = active(states, state -> true);
            if (announce(over, false, "Emails are no longer delayed.")) {
                over.forEach(kind -> alerts.silence(kind, HOUR));
            }
        } else if (!isStopping) {
            delayed.causes().stream()
                    .filter(cause -> stopped.age().compareTo(CATCHING_UP) >= 0
                            || cause.kind().equals(DelayRule.SENDER))
                    .forEach(cause -> messages.put(
                            PREFIX + cause.kind(),
                            "Some emails have been waiting for over two minutes, and are still being retried. Delayed emails: %d. Reason: %s"
                                    .formatted(delayed.count(), cause.reply())));
            announceNew(messages, states);
        }
    }

    private void announceNew(SequencedMap<String, String> messages, Map<String, AlertRepository.State> states) {
        if (!active(states, state -> state.age().compareTo(HOUR) < 0).isEmpty()) {
            return;
        }
        List<String> known = active(states, state -> true);
        List<String> news = messages.keySet().stream()
                .filter(kind -> !known.contains(kind))
                .filter(kind ->
                        !states.containsKey(kind) || !states.get(kind).age().isNegative())
                .toList();
        if (!news.isEmpty()) {
            announce(news, true, requireNonNull(messages.get(news.getFirst())));
        }
        known.stream().filter(kind -> !messages.containsKey(kind)).forEach(over -> alerts.confirm(over, false));
    }

    private static List<String> active(
            Map<String, AlertRepository.State> states, Predicate<AlertRepository.State> which) {
        return states.entrySet().stream()
                .filter(alert ->
                        alert.getKey().startsWith(PREFIX) && alert.getValue().active() && which.test(alert.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** One message covers all these kinds. Processes reserve them in the same order, so only one of them sends it. */
    private boolean announce(List<String> kinds, boolean active, String message) {
        if (!kinds.isEmpty()
                && kinds.stream().sorted().allMatch(kind -> alerts.reserve(kind, active))
                && post.test(message)) {
            kinds.forEach(kind -> alerts.confirm(kind, active));
            return true;
        }
        return false;
    }
}
