/**
 * Starts and stops an outbox, in the library and in the service alike. Start at {@code OutboxRuntime}. {@code OutboxOptions}
 * has the defaults, and {@code PeriodicTasks} everything that runs besides the dispatchers.
 */
package dev.bookpost.application.outbox.runtime;
