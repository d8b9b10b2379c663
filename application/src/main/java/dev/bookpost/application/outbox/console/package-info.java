/** What the consoles of one process share, and know about that process. Start at {@code OwnProcess}. */
@NullMarked
package dev.bookpost.application.outbox.console;

import org.jspecify.annotations.NullMarked;
