/** Helpers for running inside another application: threads, class loading, errors and log lines. */
@NullMarked
package dev.bookpost.domain.outbox.runtime;

import org.jspecify.annotations.NullMarked;
