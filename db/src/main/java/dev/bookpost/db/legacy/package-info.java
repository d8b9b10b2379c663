/** Upgrades a database of format 1. */
package dev.bookpost.db.legacy;
