/**
 * What a claim keeps track of. {@code MemoryBudget} limits the bytes of all claimed emails, {@code ClaimReservations} holds one
 * claim's share, and {@code DatabaseClock} tells the database's time between claims.
 */
package dev.bookpost.application.outbox.dispatch;
