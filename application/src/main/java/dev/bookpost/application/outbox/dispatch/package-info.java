/**
 * Claims, sends and settles emails: {@code ClaimEmailsUseCase}, {@code SendEmailUseCase} and {@code SettleEmailsUseCase}.
 *
 * <p>{@code Dispatcher} owns the threads, and {@code DispatchRounds} decides when each step runs. A claimed email waits in
 * the {@code ProviderLane} of its provider, and {@code MemoryBudget} limits the bytes of all claimed emails.
 * {@code SendDueUseCase} runs the same three steps on the calling thread.
 */
package dev.bookpost.application.outbox.dispatch;
