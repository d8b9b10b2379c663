/** Stores emails instead of sending them, in {@code CaptureGateway}, and reads them again, in {@code CaptureReader}. */
package dev.bookpost.smtp.outbox.capture;
