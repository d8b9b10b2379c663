/**
 * Takes an incoming message apart for {@code BounceParser}. Start with {@code BounceMessage}, which separates the explanation,
 * the machine-readable report and the quoted original. {@code MimeSplitter} finds those parts within fixed limits, because
 * anyone can write to the bounce mailbox. {@code BounceText} finds addresses in free text, and tells hard bounces from soft ones.
 */
package dev.bookpost.smtp.outbox.bounces;
