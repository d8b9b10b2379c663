/** Lets staff list, add, edit and export members, and assign roles. Start at {@code MemberDirectory}. */
package dev.bookpost.application.studio.memberdirectory;
