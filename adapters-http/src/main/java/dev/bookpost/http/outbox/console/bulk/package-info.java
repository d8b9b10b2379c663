/** The page that confirms an action on many emails, and then does it. Start at {@code BulkPage}. */
@NullMarked
package dev.bookpost.http.outbox.console.bulk;

import org.jspecify.annotations.NullMarked;
