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
 *   <li>The <b>dispatcher</b> is the background job that sends emails. It <b>claims</b> them, which means that it takes
 *       them from the database when they are due.
 *   <li>A <b>provider</b> is the mail server or API that takes our emails. There is a primary one, and there may be a
 *       fallback. The primary is <b>down</b> when its emails should take the fallback. A <b>sender</b> is a From
 *       address, together with the email's own envelope sender if it has one.
 *   <li>An <b>email</b> has one recipient, so a <b>message</b> to three people is three emails. An email is
 *       <b>urgent</b> unless the application says that it is <b>bulk</b>. It is <b>untried</b> until this provider has
 *       been given it. It may have a time at which it <b>expires</b>, as a login code does.
 *   <li>A <b>refusal</b> is a reply that says no. A reply is <b>lost</b> if the connection breaks or times out after
 *       the whole message, or if an API's server error leaves open whether it took the email. The provider may then
 *       have the email, which becomes <b>uncertain</b>, and a retry may deliver it twice. That risk is gone if the
 *       provider <b>deduplicates</b>, which means that it ignores a request whose idempotency key it has seen in the
 *       last 23 hours. The other provider does not know that key, so an uncertain email does not move there for an
 *       hour.
 *   <li>A failure <b>counts</b> if it uses up one of the three attempts that an email is allowed
 *       ({@code max-attempts}). The email is then retried after a minute ({@code retry-delay}), and is dead after the
 *       third. A clearly permanent refusal, such as {@code 550 5.1.1 User unknown}, makes it dead at once.
 *   <li>A failure that does not count is <b>excused</b>, and uses up no attempt. Instead, the email is <b>given up</b>,
 *       which also makes it dead, three days after it first failed or was held. An unreachable provider, a refused
 *       login and a quota for the whole account do not start those three days.
 *   <li>A <b>streak</b> is the messages that have begun to fail with the same {@link FailureKind} since the last one
 *       was accepted. One {@code 554} is probably the email's fault. A streak of three is probably an <b>outage</b>.
 *   <li>A <b>breaker</b> is a circuit breaker. It opens at a failure that other emails would meet too, and keeps them
 *       from being sent. The provider has one, which closes when any email is accepted. Each sender has its own
 *       breakers, which close when one of that sender's emails is accepted.
 *   <li>A <b>probe</b> is one real email that an open breaker lets through now and then, to find out whether the
 *       failure is over. Its result is judged like that of any other attempt.
 *   <li>A <b>pause</b> means that this process claims nothing for a provider. The provider's breaker pauses it between
 *       probes.
 *   <li>A <b>hold</b> means that an email is claimed, and put back in the queue without being sent, usually because of
 *       its sender's breakers. It uses no attempt, and other senders' emails still go out. The email is saved with a
 *       <b>mark</b>, which says why it waits and names its <b>party</b>: the emails that are woken together.
 *   <li>A <b>forced try</b> sends a held email whatever its breaker says, for example just before it expires. An
 *       operator can also choose <b>Retry now</b> in the console, which ends a pause and makes every probe due.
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
 * <p>The package {@code heldemails} decides for how long held emails are put back, and wakes them. The package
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
 * held. For ten minutes there is a probe every minute. After that, the interval is a tenth of the outage's age, up to
 * five minutes, and each held email also gets a forced try once an hour. When an email is accepted, the rest are woken
 * and sent. If none ever is, all ten are given up after three days.
 *
 * <p>If only one of the ten gets the 554, it is at fault, and is dead after its third attempt, two minutes later. The
 * same happens on a quiet system with only one or two emails queued, even in a real outage, because no streak of three
 * can form.
 *
 * <p><b>Every email gets {@code 550 5.4.5 Daily limit exceeded} after the message.</b> This reply is recognised as a
 * quota, so even the first does not count. The provider is paused for all senders, with a probe after 1, 2, 4, 8 and
 * then every 15 seconds. After a minute, the pause ends and a breaker for all of the sender's emails opens instead,
 * because the limit may apply to only one sender or recipient. For the same reason, each urgent email that is still
 * untried gets one try. Then all ten are held, apart from a probe, whose interval grows from a second to five minutes.
 * They use no attempt and are never given up. When a probe is accepted, the rest are woken and sent.
 *
 * <p><b>Every email loses its reply.</b> Each lost reply uses an attempt, even if the email did not cause it, because
 * each retry may deliver another duplicate. The first one opens the breaker for all of the sender's emails. But the
 * cause may be one message or recipient, so emails bypass it until three recipients are affected. The second and third
 * emails therefore use an attempt too, and then all ten are held. The intervals between probes double from 15 seconds
 * to 20 minutes, and untried emails go first. Each probe that loses its reply uses an attempt. When a probe is
 * accepted, the rest are woken and sent, and those that lost a reply may arrive more than once.
 *
 * <p>Meanwhile, an email's final attempt is withheld until an hour after its own first lost reply and after any other
 * email's latest. So these ten, tried one at a time, survive for over four hours, until each has used two attempts.
 * From then on, about one dies each hour, and a recovery may go unnoticed for that hour unless a new email is accepted.
 * Even if only one email loses its replies, its final attempt waits for that hour, or until another email is accepted
 * after its second.
 *
 * <h2>Reading the code</h2>
 *
 * <p>{@code mail.readAt()} is the present time by the database's clock, and {@code mail.dueAt()} is when the email was
 * first due, not its next retry. {@code MailRules}, in the domain, does the counting. An adapter has already turned the
 * reply into a {@code SendOutcome}.
 *
 * <p>The comments assume the default settings. Two settings change the rules. With {@code retry-for}, most refusals do
 * not count even if the email is at fault, and its value replaces the three days. With {@code count-all-failures},
 * every failure counts and no email is held.
 */
package dev.bookpost.application.outbox.blame;
