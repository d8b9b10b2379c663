/** The port for suppressed addresses. */
package dev.bookpost.domain.outbox.store;
