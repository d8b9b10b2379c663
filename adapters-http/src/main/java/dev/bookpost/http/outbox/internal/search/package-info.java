/** The search form, which selects emails for the list, its export and the bulk actions. Start at {@code Search}. */
@NullMarked
package dev.bookpost.http.outbox.internal.search;

import org.jspecify.annotations.NullMarked;
