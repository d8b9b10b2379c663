/** The Overview page: whether emails are being sent, and what was lost. Start at {@code OverviewPage}. */
@NullMarked
package dev.bookpost.http.outbox.console.overview;

import org.jspecify.annotations.NullMarked;
