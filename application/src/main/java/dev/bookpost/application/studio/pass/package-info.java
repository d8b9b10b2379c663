/** Issues and edits passes, in {@code Passes}, and charges bookings to them, in {@code PassCharges}. */
package dev.bookpost.application.studio.pass;
