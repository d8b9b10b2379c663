/** Writes and loads the service's backups. Start at {@code Backup} or {@code Restore}. */
package dev.bookpost.db.backup;
