/**
 * The ports through which the outbox reaches its database. Start at {@code OutboxStore}. Dispatchers claim and settle
 * through {@code OutboxRepository}, operators use {@code OperatorRepository}, and the studio enqueues through
 * {@code Outbox}.
 */
package dev.bookpost.domain.outbox.store;
