/**
 * Lets the studio's staff use the outbox's console, with the studio's roles and its rules for resending. Start at
 * {@code Mails} or {@code StudioResends}.
 */
package dev.bookpost.application.studio.console;
