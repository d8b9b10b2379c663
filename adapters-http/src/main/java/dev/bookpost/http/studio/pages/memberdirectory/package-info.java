/** The pages on which staff manage members, passes and roles, and import a member list. */
package dev.bookpost.http.studio.pages.memberdirectory;
