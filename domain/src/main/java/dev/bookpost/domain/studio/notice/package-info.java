/**
 * What members and staff are told besides a booking's status. A {@code Notice} is the stored contents of such an email.
 * {@code NoticeRepository} stores what each member knows, and {@code CallRepository} whom no email has reached.
 */
package dev.bookpost.domain.studio.notice;
