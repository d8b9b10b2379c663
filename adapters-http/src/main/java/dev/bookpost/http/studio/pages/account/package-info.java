/** The pages for signing up and in, for a member's own account, and for the links in emails. */
package dev.bookpost.http.studio.pages.account;
