package dev.bookpost.domain.outbox;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The result of an action on many emails, or what it would be in a dry run.
 *
 * @param matched how many emails the filter matched, which is {@code done} plus all that were skipped
 * @param done how many of them were requeued or discarded
 * @param skipped how many were not, by reason. A reason that applied to no email has no entry
 */
@NullMarked
public record BulkResult(int matched, int done, Map<ActionResult, Integer> skipped) {}
