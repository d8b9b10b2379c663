/**
 * Compares what a member was last told about a session with what is true now, and emails the difference. Start at
 * {@code Untold}.
 */
package dev.bookpost.application.studio.changeemails;
