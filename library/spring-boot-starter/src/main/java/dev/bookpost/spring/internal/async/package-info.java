/** Intercepts {@code @Async} methods, so that their emails are not sent if their caller rolls back. */
package dev.bookpost.spring.internal.async;
