/** Stores API tokens in PostgreSQL. */
package dev.bookpost.persistence.studio;
