/**
 * Decides how fast one provider is given emails, and over how many connections.
 *
 * <p>The package {@code blame} judges each failure first. Most failures that several emails share, as shown by the
 * reply or by a <b>streak</b> (similar failures with no acceptance in between), open a <b>breaker</b>. That stops the
 * affected emails: a <b>hold</b> puts them back in the queue unsent, except for an occasional <b>probe</b>, which tests
 * whether the failure is over. A rate limit is different, because the provider still works if it is given emails more
 * slowly. So it opens no breaker and uses no attempt, and this package slows sending instead.
 *
 * <p>{@link Pacer} hands out <b>turns</b>, each of which is the permission to start one send. It lowers their rate at a
 * rate limit, and raises it with each accepted email. {@link RateMeter} tells it how many emails the provider has
 * recently accepted.
 *
 * <p>A quota or a lost reply does not change the pace. An unknown reply such as {@code 554} does so only if it behaves
 * like a rate limit, with the refused emails being accepted on retry. A rate limit that comes at RCPT, or that lets no
 * email through for a minute, is not reported here: {@code blame} holds or retries the emails instead, for up to three
 * days.
 */
package dev.bookpost.application.outbox.pacing;
