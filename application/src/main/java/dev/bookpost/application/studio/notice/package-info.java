/**
 * Lets staff tell people about changes. {@code Announcements} emails the members, {@code Calls} lists those whom no email
 * reached, and {@code StaffNotifications} emails the staff who subscribed.
 */
package dev.bookpost.application.studio.notice;
