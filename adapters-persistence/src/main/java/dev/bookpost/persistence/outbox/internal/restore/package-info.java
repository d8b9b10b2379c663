/** The queries about restores that are the same on every database. */
@NullMarked
package dev.bookpost.persistence.outbox.internal.restore;

import org.jspecify.annotations.NullMarked;
