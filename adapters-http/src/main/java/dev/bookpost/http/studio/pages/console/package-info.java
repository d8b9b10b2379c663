/** Shows the outbox's console to the studio's staff, in the studio's layout. */
package dev.bookpost.http.studio.pages.console;
