/**
 * Emails that cannot join the transaction that causes them, and so wait for its outcome.
 *
 * <p>For example, a sign-up calls an {@code @Async} method, which sends the welcome email on another thread. That email is
 * <b>provisional</b>: it is stored at once, but is due only in five minutes. If the sign-up commits, {@link ProvisionalEmails} makes it
 * due now, and if it rolls back, dead as {@code ROLLED_BACK}. Until then it keeps postponing it. So after a crash, when nobody knows the
 * outcome, the email is sent.
 *
 * <p>A provisional email takes its deduplication key only when it comes due, and is withdrawn if the key is taken. Otherwise a retry
 * of the sign-up would be deduplicated against an email that is about to die.
 */
package dev.bookpost.application.outbox.provisional;
