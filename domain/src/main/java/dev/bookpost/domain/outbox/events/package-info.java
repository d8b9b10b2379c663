/**
 * What an application's listeners are told about its emails. {@link dev.bookpost.domain.outbox.events.EventRepository} holds the failures
 * among those events until a listener has handled them.
 */
@NullMarked
package dev.bookpost.domain.outbox.events;

import org.jspecify.annotations.NullMarked;
