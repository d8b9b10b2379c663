/**
 * Decides what a failed attempt means: whether it counts against the email, when that email is retried, and which other
 * emails should wait.
 *
 * <p>A reply rarely says whose problem it is. {@code 554 Transaction failed} can mean that one email looks like spam,
 * or that the account is locked. In the first case, the email should be dead after three attempts. In the second, that
 * rule would kill the whole queue. So this package compares each failure with what happens to other emails.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <b>provider</b> is the mail server or API that takes our emails. A dispatcher has a primary one, and may have
 *       a fallback. A <b>sender</b> is a From address. To <b>claim</b> an email is to take it from the database when it
 *       is due.
 *   <li>A failure <b>counts</b> if it uses up one of the email's three attempts ({@code max-attempts}). The email is
 *       then retried after a minute ({@code retry-delay}), and is dead after the third. If its failures do not count,
 *       the email is <b>given up</b> after three days, which also makes it dead. The exceptions are an unreachable
 *       provider, a refused login and a quota, for which emails wait without a limit.
 *   <li>A <b>streak</b> is the messages that have begun to fail in the same way since the last one was accepted. One
 *       {@code 554} is probably the email's fault, and a streak of three is probably not.
 *   <li>A <b>breaker</b> is a circuit breaker. It opens at a failure that other emails would meet too, and keeps them
 *       from being sent. An accepted email closes it.
 *   <li>A <b>probe</b> is one real email that an open breaker lets through now and then, to find out whether the
 *       failure is over. Its result is judged like that of any other attempt.
 *   <li>A <b>pause</b> is what the provider's own breaker causes: this process claims nothing for that provider between
 *       probes.
 *   <li>A <b>hold</b> is what a sender's breaker causes: an email is claimed, and put back in the queue without being
 *       sent. Other senders' emails still go out. A hold uses no attempt.
 *   <li>A reply is <b>lost</b> if the connection breaks or times out after the whole message, or if an API answers with
 *       a server error. The provider may have the email, which is marked <b>uncertain</b>, and a retry may deliver it
 *       twice. That risk is gone if the provider <b>deduplicates</b>, which means that it ignores a request whose
 *       idempotency key it has already seen.
 *   <li>An email is <b>urgent</b> unless the application marked it as <b>bulk</b>. It is <b>untried</b> until this
 *       provider has been given it.
 * </ul>
 *
 * <h2>How the classes work together</h2>
 *
 * <p>{@link FailurePolicy} is the entry point. Each process has one for each provider, and it learns only from that
 * process's attempts. Before an email is sent, {@code admit} asks {@link Holds} whether to send or hold it. Afterwards,
 * {@code judge} takes a failure through these steps:
 *
 * <ol>
 *   <li>{@link Failure} classifies the reply as a {@link FailureKind}.
 *   <li>{@link Blame} decides whose problem it is, from the {@link Streak} and the {@link ReplyHistory}. The result is
 *       a {@link Diagnosis}.
 *   <li>If other emails would fail too, a {@link Breaker} opens. {@link Health} has the provider's, which pauses it.
 *       {@link Holds} has the {@link SenderBreakers} of each sender. {@link Backoff} sets the time between probes.
 *   <li>{@link Retries} decides whether the failure counts, and when the email is due again.
 *   <li>{@link Fallback} moves the email to the other provider, if there is one and this one is down.
 * </ol>
 *
 * <p>The package {@code waiting} decides for how long held emails are put back, and wakes them. The package
 * {@code pacing} slows sending after a rate limit.
 *
 * <h2>Three examples</h2>
 *
 * <p>In each, one sender has ten urgent emails, the settings are the defaults, and there is no fallback. For
 * simplicity, each attempt ends before the next begins. In reality several run at once, and all those that have started
 * meet the failure too.
 *
 * <p><b>Every email gets {@code 554 Transaction failed} after the message.</b> The first two are taken for spam, so
 * each uses one attempt. The third makes a streak of three. From then on no refusal counts, although the first two
 * emails do not get their attempt back. A breaker opens for the emails whose last reply was 554. The other seven have
 * not had that reply, so each is still tried once. After a minute, all ten are due again: one probes, and nine are
 * held. A probe follows about every minute, slowing to every five minutes in a long failure, and each held email is
 * also tried once an hour. When an email is accepted, the rest are woken and sent. If none ever is, all ten are given
 * up after three days. Had the provider refused only the first email and accepted the others, that email would be dead
 * after its third attempt.
 *
 * <p><b>Every email gets {@code 550 5.4.5 Daily limit exceeded} after the message.</b> This reply is recognised as a
 * quota, so even the first does not count. The provider is paused for all senders, with a probe after 1, 2, 4, 8 and
 * then every 15 seconds. After a minute, the pause ends and the sender's breaker opens instead, because the limit may
 * apply to only one sender or recipient. For the same reason, each urgent email that is still untried gets one try.
 * Then all ten are held, apart from a probe, whose interval grows from a second to five minutes. They use no attempt
 * and are never given up. When a probe is accepted, the rest are woken and sent.
 *
 * <p><b>Every email loses its reply.</b> Each lost reply counts, whoever is at fault, because each retry may deliver
 * another duplicate. The first one opens the sender's breaker. That holds nothing yet, because the cause may be one
 * message or recipient, so the second and third emails are sent and use an attempt too. Once three recipients are
 * affected, all ten emails are held. The intervals between probes double from 15 seconds to 20 minutes, and untried
 * emails go first. Each probe that loses its reply uses an attempt. An email with only one attempt left does not probe
 * until an hour after the latest lost reply, so an outage of an hour kills nothing. When a probe is accepted, the rest
 * are woken and sent, and those that lost a reply may arrive more than once.
 *
 * <p>The other comments in this package also assume the default settings. Two settings change the rules. With
 * {@code retry-for}, most refusals do not count even if the email is at fault, and its value replaces the three days.
 * With {@code count-all-failures}, every failure counts and no email is held.
 */
package dev.bookpost.application.outbox.internal.blame;
