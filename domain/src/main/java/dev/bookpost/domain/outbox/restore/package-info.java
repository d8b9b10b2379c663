/**
 * The rules for a database that was restored from a backup. An email that may have been sent since the backup is <em>set aside</em>: it
 * becomes dead, with a mark of its own, and waits for an operator. Start at {@code RestoreSigns}.
 */
@NullMarked
package dev.bookpost.domain.outbox.restore;

import org.jspecify.annotations.NullMarked;
