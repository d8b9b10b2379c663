/** The conditions by which an operator selects emails. Start at {@code EmailQuery}. */
package dev.bookpost.domain.outbox.search;
