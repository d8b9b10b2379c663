/** The log from which an operator repeats erasures, discards and dismissals after a restore. */
@NullMarked
package dev.bookpost.application.outbox.internal.removals;

import org.jspecify.annotations.NullMarked;
