/**
 * The outbox's console. Start at {@code Console}, which lists the routes. Each page has a package, and its template is in
 * {@code src/main/jte/outbox}. This package has what all pages share: a page takes a {@code Visit}, and returns a
 * {@code ConsoleResponse} or throws a {@code ConsoleError}.
 */
@NullMarked
package dev.bookpost.http.outbox.internal;

import org.jspecify.annotations.NullMarked;
