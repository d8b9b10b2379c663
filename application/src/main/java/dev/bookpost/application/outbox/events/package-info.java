/**
 * Tells an application's listeners what has happened to its emails.
 *
 * <p>A failure is handled like an email. {@link dev.bookpost.application.outbox.events.FailureEvents} stores its event in the transaction
 * that causes it, and {@link dev.bookpost.application.outbox.events.DeliverEventsUseCase} calls the listeners after the commit and then
 * deletes it. Other events only pass through memory. {@link dev.bookpost.application.outbox.events.EventListeners} joins the two kinds, and
 * {@link dev.bookpost.application.outbox.events.ListenerCalls} has their thread.
 */
@NullMarked
package dev.bookpost.application.outbox.events;

import org.jspecify.annotations.NullMarked;
