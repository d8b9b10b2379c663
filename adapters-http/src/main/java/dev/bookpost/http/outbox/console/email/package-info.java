/** The page of one email. */
@NullMarked
package dev.bookpost.http.outbox.console.email;

import org.jspecify.annotations.NullMarked;
