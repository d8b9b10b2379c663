/**
 * What operators can see of the outbox and do with it: search, resend, discard, pause and manage suppressions. The console, the
 * HTTP API, the commands and the library all use it.
 *
 * <p>Start at {@code Operations}, which acts for one {@code Operator}. The bulk actions are {@code DeadBatches},
 * {@code QueuedEmails} and {@code BulkUnblock}, which work in transactions of 500 emails. {@code OperatorFilter} reads the
 * conditions that an operator types, and {@code CapturedInbox} shows the emails that were captured instead of sent.
 */
package dev.bookpost.application.outbox.internal.operations;
