/**
 * Sends finished and dead emails again, as new emails. Start at {@code ResendEmailsUseCase}. {@code Copier} has the rules for any
 * copy, and {@code ResendBatch} those that Resend all adds. {@code DismissEmailsUseCase} closes undelivered emails without sending them,
 * and {@code LossSelection} finds the emails for both bulk actions.
 *
 * <p>The old row is never revived: mail servers and providers would drop its Message-ID or key as a duplicate, and its old bounces
 * would still match it. Nothing is resent automatically, because a recipient can forge a bounce.
 */
package dev.bookpost.application.outbox.resend;
