/**
 * Decides how fast one provider is given emails. {@code Pacer} halves the rate at a rate limit and raises it with each accepted
 * email, and {@code RateMeter} measures what the provider has lately accepted.
 */
package dev.bookpost.application.outbox.internal.pacing;
