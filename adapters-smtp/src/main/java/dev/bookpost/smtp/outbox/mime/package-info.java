/**
 * Builds and writes the MIME message of an outgoing email. Start with {@code MessagePipeline}, which runs the steps in order.
 *
 * <ul>
 *   <li>Composing: {@code ApplicationComposer} describes an application's email, and {@code Recipients} and {@code HeaderText}
 *       prepare its addresses and header values. {@code StoredMessage} keeps a message that the application wrote unchanged.
 *   <li>Encoding: {@code EncodedBody} joins Base64 parts without Simple Java Mail. {@code StreamProviderLoader} gives Jakarta
 *       Mail the faster encoder in {@code FastStreams}.
 *   <li>Finishing: {@code RepeatableMessage} makes every attempt produce the same bytes. {@code CanonicalMessage} is the form
 *       that DKIM signs.
 *   <li>Writing: {@code MessageStream} writes the message to an SMTP connection.
 * </ul>
 */
package dev.bookpost.smtp.outbox.mime;
