/** Reads what the front desk works from: a day's {@code Agenda}, the {@code Rosters} and the {@code PendingRequests}. */
package dev.bookpost.application.studio.desk;
