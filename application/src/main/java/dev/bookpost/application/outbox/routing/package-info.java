/**
 * Chooses the primary or the fallback for each claimed email. {@code ProviderAssignments} asks each {@code Route} whether it
 * takes the email, and stores the choice with the claim, so that an email whose reply was lost returns to the same provider.
 */
package dev.bookpost.application.outbox.routing;
