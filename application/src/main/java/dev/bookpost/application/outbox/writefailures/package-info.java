/**
 * Keeps one row that the database rejects from stopping the others. After a {@code RowWriteException}, {@code FailingClaims} and
 * {@code IsolatedWrites} try emails one at a time, and {@code UnwritableRows} remembers when to try each again.
 */
package dev.bookpost.application.outbox.writefailures;
