/** The pages of captured emails. Start at {@code InboxPage}. */
@NullMarked
package dev.bookpost.http.outbox.console.inbox;

import org.jspecify.annotations.NullMarked;
