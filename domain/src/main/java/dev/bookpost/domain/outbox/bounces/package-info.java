/**
 * What a bounce or complaint means, and the ports that read and store them. {@code BounceDiagnosis} finds the
 * {@code BounceCause} in a server's words, whether they came from a mailbox or from a provider's event.
 */
package dev.bookpost.domain.outbox.bounces;
