/**
 * Reads bounces and complaints that arrive as emails. {@code ImapBounceSource} fetches them, and {@code BounceParser} turns
 * each into reports.
 *
 * <p>{@code BounceMessage} separates the explanation, the machine-readable report and the quoted original.
 * {@code MimeSplitter} finds those parts within fixed limits, and {@code BounceText} reads the free text. What a server's
 * words mean is decided by {@code BounceDiagnosis}, in the domain.
 */
package dev.bookpost.smtp.outbox.bounces;
