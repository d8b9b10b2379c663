/**
 * The outbox's console. Start at {@code Console}, which lists the routes. Each page has a package, and its template is in
 * {@code src/main/jte/outbox}. What all pages share is in {@code visit}.
 */
@NullMarked
package dev.bookpost.http.outbox.console;

import org.jspecify.annotations.NullMarked;
