/**
 * Keeps a large number of held emails cheap, and gets them sent soon after their failure is over.
 *
 * <p>The package {@code blame} decides which emails wait. When several messages fail in the same way with none accepted
 * in between, that is a <b>streak</b>. If the streak, or the reply itself, shows that other emails would fail too, a
 * <b>breaker</b> opens for their sender. An open breaker causes a <b>hold</b>: an email is claimed from the database,
 * and put back without being sent. Now and then it lets one email through as a <b>probe</b>, to find out whether the
 * failure is over.
 *
 * <p>If all of 50,000 held emails came back for every probe, the dispatcher would do nothing but put them back. So this
 * package adds these ideas:
 *
 * <ul>
 *   <li>A <b>party</b> is the held emails that wait for the same event, usually an acceptance for their sender. It is a
 *       number, saved with each email in its <b>mark</b> beside the cause of the wait. A sender's bulk emails and its
 *       urgent (all other) emails are two parties.
 *   <li>A few emails of each party stay <b>awake</b>: they are due for the next probe, and within five minutes. The
 *       others <b>sleep</b>: they are put back for up to an hour.
 *   <li>To <b>wake</b> a party is to make its emails due now. That is an update in the database, so it also reaches
 *       emails that another process has put back.
 * </ul>
 *
 * <p>{@link HeldEmails} is the entry point. When an email is held, it asks the party's {@link SleepSchedule} how long
 * to put it back. When a probe is accepted, it adds the party to {@link WakeRequests}, and wakes one batch before each
 * claim. Until the urgent emails are awake, a claim puts back any bulk ones. {@link Parties} is a range of party
 * numbers, so that one query can wake many parties.
 *
 * <p>For example, ten emails are held for a quota, and the next probe is in a minute. Three are put back for that
 * minute, and the other seven for 6, 11, 16 ... minutes. When a probe is accepted, the nine that remain are woken and
 * sent at once.
 */
package dev.bookpost.application.outbox.heldemails;
