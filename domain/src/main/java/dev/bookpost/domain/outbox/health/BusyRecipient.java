package dev.bookpost.domain.outbox.health;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * An address with many recent emails.
 *
 * @param emailId the id of one of them
 */
@NullMarked
public record BusyRecipient(String address, int emails, UUID emailId) {}
