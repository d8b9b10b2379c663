/**
 * What a mail server's reply to an attempt means. Start at {@code ReplyStatus}. {@code AccountProblem} lists the replies
 * that are about our account.
 */
@NullMarked
package dev.bookpost.domain.outbox.replies;

import org.jspecify.annotations.NullMarked;
