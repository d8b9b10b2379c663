/** Looks for a restore before a process uses its database. The rules are in {@code dev.bookpost.domain.outbox.internal.restore}. */
@NullMarked
package dev.bookpost.application.outbox.internal.restore;

import org.jspecify.annotations.NullMarked;
