package dev.bookpost.domain.studio.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.events.internal.EventRepository;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.token.internal.ApiTokenRepository;
import org.jspecify.annotations.NullMarked;

/**
 * The repositories that only the built-in store implements, bound to one transaction. They are the components of a record
 * so that the store does not compile if it leaves one out.
 *
 * @param areStandIns whether this is someone else's store, in which these repositories save nothing and find nothing.
 *     Check it where a lost write would mislead someone. For example, an API token that cannot be saved is not issued.
 */
@NullMarked
public record InternalRepositories(
        AccountLinkRepository accountLinks,
        ApiTokenRepository apiTokens,
        CallRepository calls,
        EventRepository events,
        NoticeRepository notices,
        ScheduleRepository schedules,
        TermsRepository terms,
        WaitlistRequestRepository waitlistRequests,
        boolean areStandIns) {

    public static InternalRepositories of(Transaction tx) {
        return StudioRepositories.of(tx).internalRepositories();
    }
}
