/** The ports that only the built-in stores have. Start at {@code InternalDesk}. */
@NullMarked
package dev.bookpost.domain.outbox.internal.desk;

import org.jspecify.annotations.NullMarked;
