/** The pages that list and unblock suppressed addresses. */
@NullMarked
package dev.bookpost.http.outbox.console.suppressions;

import org.jspecify.annotations.NullMarked;
