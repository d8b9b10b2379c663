/**
 * What operators can see of the outbox and do with it. The console, the HTTP API, the commands and the library all use it.
 *
 * <p>Start at {@code Operations}, which acts for one {@code Operator} and hands out a class for each activity:
 *
 * <ul>
 *   <li>{@code EmailQueries} finds emails, and {@code EmailDetails} reads their contents and fate.
 *   <li>{@code OutboxStatus} says how sending is going, and {@code LossQueries} what was lost.
 *   <li>{@code QueueControl} pauses, requeues and discards. {@code ActionLog} shows who did that.
 *   <li>{@code SuppressedAddresses} lists and unblocks addresses.
 *   <li>{@code CapturedInbox} shows the emails that were captured instead of sent.
 * </ul>
 *
 * <p>The bulk actions are {@code DeadBatches}, {@code QueuedEmails} and {@code BulkUnblock}, which work in transactions of 500 emails.
 * {@code OperatorFilter} reads the conditions that an operator types.
 */
package dev.bookpost.application.outbox.operations;
