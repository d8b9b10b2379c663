/** The list of emails, and its export. */
@NullMarked
package dev.bookpost.http.outbox.console.list;

import org.jspecify.annotations.NullMarked;
