/** The pages of captured emails. Start at {@code InboxPage}. */
@NullMarked
package dev.bookpost.http.outbox.internal.inbox;

import org.jspecify.annotations.NullMarked;
