/** Serves the console in an application without the booking service's pages. Start at {@code StandaloneConsole}. */
@NullMarked
package dev.bookpost.http.outbox.console.standalone;

import org.jspecify.annotations.NullMarked;
