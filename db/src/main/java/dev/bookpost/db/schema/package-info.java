/**
 * Runs the migrations in {@code src/main/resources/db}. Start at {@code Migrator} for PostgreSQL, or at
 * {@code PrefixedMigrations} for MySQL, MariaDB and H2. {@code MigrationScript} joins them for a DBA.
 */
package dev.bookpost.db.schema;
