/** The page of one email. */
@NullMarked
package dev.bookpost.http.outbox.internal.email;

import org.jspecify.annotations.NullMarked;
