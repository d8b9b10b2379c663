/**
 * Signing up and in, confirming an address, and changing or erasing an account. Start at {@code Members} or
 * {@code Accounts}.
 */
package dev.bookpost.application.studio.member;
