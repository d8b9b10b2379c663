/**
 * The studio's repositories in PostgreSQL. {@code Database} opens a {@code JooqTransaction}, which hands them out.
 * {@code ScheduleLocks} takes the locks on teachers and rooms.
 */
package dev.bookpost.persistence.studio;
