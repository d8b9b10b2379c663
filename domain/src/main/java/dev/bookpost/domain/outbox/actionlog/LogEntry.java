package dev.bookpost.domain.outbox.actionlog;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * An entry of the action log.
 *
 * @param operator is empty if the operator's address was erased
 * @param kind the name of a {@link LoggedAction}. It is text, because a later release may have added an action
 * @param emails how many emails the action changed, or 0 if it was about the whole outbox
 */
@NullMarked
public record LogEntry(Instant at, String operator, String kind, int emails) {}
