/**
 * Creates and upgrades the service's schema, in {@code Migrations}, and runs the embedded PostgreSQL. The code generator
 * loads {@code MigratedDatabase} and {@code MigratedH2} by name.
 */
package dev.bookpost.db;
