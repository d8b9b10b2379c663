/** The queries that both stores share for what providers and mail servers report: deliveries, and suppressed addresses. */
@NullMarked
package dev.bookpost.persistence.outbox.internal.deliveries;

import org.jspecify.annotations.NullMarked;
