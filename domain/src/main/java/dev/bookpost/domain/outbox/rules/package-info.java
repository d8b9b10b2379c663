/**
 * The rules that every store shares. {@code MailRules} moves an email from one state to the next, {@code RecipientLimit}
 * limits the emails to one address, and {@code RequeueRule} decides whether a dead email can be requeued.
 */
package dev.bookpost.domain.outbox.rules;
