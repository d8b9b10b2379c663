/**
 * How a use case rejects a request: it throws a {@code Refusal}. {@code Faults} collects all the errors in an input first.
 */
package dev.bookpost.domain.studio.refusal;
