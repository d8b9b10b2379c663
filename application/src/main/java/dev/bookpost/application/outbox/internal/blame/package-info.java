/**
 * Decides what a provider's failures mean: whether an attempt counts, when its email is retried, and which other emails wait.
 * {@code FailurePolicy} is the only entry. There is one for each provider in each process.
 *
 * <p>{@code Failure} classifies an outcome once, into a stage, a kind and a scope. {@code Blame} compares it with what happens to
 * other emails. {@code Retries} and {@code FailoverRules} then decide about this email, and {@code ProviderHealth} and
 * {@code Holds} about the others.
 *
 * <h2>What happens to the email</h2>
 *
 * A counted failure is retried after a minute, and the third makes the email dead. A free one is retried at growing intervals until
 * three days, or {@code retry-for}, have passed.
 *
 * <pre>
 * Kind             Example                    By default             With retry-for  Others      Takes the fallback
 * UNAVAILABLE      connection refused         free, without a limit  the same        paused      at once
 * LOGIN            535 Bad credentials        free, without a limit  the same        paused      at once
 * QUOTA            550 5.4.5 Daily limit      free                   free            paused (a)  at once
 * RATE_LIMIT       454 Throttling failure     free                   free            slowed (a)  no
 * SENDER           550 Sender rejected        free                   free            held (b)    no
 * GREYLISTING      450 4.2.0 Greylisted       free for an hour       free            (c)         (c)
 * SERVER_ERROR     421, 451, 4.3.x, 4.5.x     counts if (d)          free            (c)         after two free ones
 * UNKNOWN          450 4.2.0 later, 554 spam  counts, unless (c)     free            (c)         (c)
 * RECIPIENT        552 5.2.2 Mailbox full     dead at once           free            go on       no
 * MISSING_MAILBOX  550 5.1.1 User unknown     dead at once           dead at once    go on       no
 * INVALID_MESSAGE  552 5.3.4 Too big          dead at once           dead at once    go on       no
 * LOST_REPLY       silence after the message  counts (e)             the same        held (e)    after an hour; others at once
 * MISSING_KEY      cannot be decrypted        free, without a limit  the same        go on       no
 *
 * (a) For a minute. After that only its sender's emails are held, and new ones get to probe.
 * (b) Only its sender's.
 * (c) At MAIL it is free, and holds its sender. After the message, it is free once three different messages in a row get it:
 *     the refused ones are then held, and untried ones still go on. In both cases, held emails take the fallback unless other
 *     senders are accepted.
 * (d) The provider has accepted another email since this one's previous attempt. The first counts if the second does.
 * (e) The last attempt waits an hour, or until another email is accepted. With an idempotency key, retries count only if (d).
 *     Its sender's emails are held after three messages in a row.
 * </pre>
 *
 * Three rules cut across the table. A reply at RCPT never affects other emails, and is free once five emails in a row are refused
 * there, or twenty if it blames the recipient. At the fallback, a refusal that would count or kill does neither, except for a missing
 * mailbox: the email waits for the primary. With {@code count-all-failures}, every failure is one counted attempt, and no email waits
 * for another.
 *
 * <h2>The provider's states</h2>
 *
 * <pre>
 *             connection, login, quota, rate
 *   SENDING ---------------------------------&gt; PAUSED or SLOWED
 *      |                                          |
 *      | a failure at MAIL, or three              | a minute has passed, and the
 *      | messages in a row                        | provider has seen the email
 *      v                                          |
 *   HOLDING &lt;-------------------------------------+
 *      |
 *      | another sender is accepted, and this one keeps failing
 *      v
 *   HOLDING ONE SENDER
 *
 *   An accepted email leads back to SENDING. In the last state, it must be that sender's.
 * </pre>
 */
package dev.bookpost.application.outbox.internal.blame;
