/** The port for suppressed addresses. */
@NullMarked
package dev.bookpost.domain.outbox.internal.desk;

import org.jspecify.annotations.NullMarked;
