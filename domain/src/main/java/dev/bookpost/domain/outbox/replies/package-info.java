/** What a reply or a bounce means. Start with {@code ReplyStatus} and {@code BounceDiagnosis}. */
@NullMarked
package dev.bookpost.domain.outbox.replies;

import org.jspecify.annotations.NullMarked;
