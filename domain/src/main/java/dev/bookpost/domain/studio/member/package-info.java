/** Members, their roles and their tokens, and the ports that store and find them. Start at {@code Member}. */
package dev.bookpost.domain.studio.member;
