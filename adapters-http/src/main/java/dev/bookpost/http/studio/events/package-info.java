/** The JSON form of an event, and the client that signs it and posts it to the event webhook. */
@NullMarked
package dev.bookpost.http.studio.events;

import org.jspecify.annotations.NullMarked;
