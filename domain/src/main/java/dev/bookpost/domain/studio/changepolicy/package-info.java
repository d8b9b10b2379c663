/**
 * What a change costs a member. Start at {@code ChangePolicy}. {@code Register} says how long staff can correct a session
 * that has ended.
 */
package dev.bookpost.domain.studio.changepolicy;
