package dev.bookpost.domain.outbox;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The result of an action on many dead emails, or what it would be in a dry run.
 *
 * @param matched how many dead emails the filter matched
 * @param done how many of them were requeued or discarded
 * @param skipped how many were not, for each {@link ActionResult} other than {@code DONE}
 */
@NullMarked
public record BulkResult(int matched, int done, Map<ActionResult, Integer> skipped) {}
