/**
 * Builds the booking service's use cases, so that pages and routes only call them. Start at {@link
 * dev.bookpost.application.internal.UseCases}, and add a method there for each new use case.
 */
@NullMarked
package dev.bookpost.application.internal;

import org.jspecify.annotations.NullMarked;
