/** Looks for a restore before a process uses its database. The rules are in {@code dev.bookpost.domain.outbox.restore}. */
@NullMarked
package dev.bookpost.application.outbox.restore;

import org.jspecify.annotations.NullMarked;
