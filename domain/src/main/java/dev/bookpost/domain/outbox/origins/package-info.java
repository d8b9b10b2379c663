/**
 * Decides which process sends an email when processes with different settings use one outbox.
 *
 * <p>For example, a developer's laptop connects to the production database. Both queue emails, and each marks its own with its
 * {@code Origin}, which stands for its application and its way out. Production claims only the emails with its mark, and so does the
 * laptop. If the laptop is closed with an email still queued, {@code OriginRule} says whether another process may take it. If none may,
 * {@code QueueByOrigin} lists it for an operator, who can hand it over.
 */
package dev.bookpost.domain.outbox.origins;
