package dev.bookpost.domain.studio;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.events.internal.EventRepository;
import dev.bookpost.domain.events.internal.StudioEvent;
import dev.bookpost.domain.feed.FeedRepository;
import dev.bookpost.domain.notice.SubscriptionRepository;
import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.report.ReportRepository;
import dev.bookpost.domain.studio.internal.AccountLinkRepository;
import dev.bookpost.domain.studio.internal.CallRepository;
import dev.bookpost.domain.studio.internal.NoticeRepository;
import dev.bookpost.domain.studio.internal.ScheduleRepository;
import dev.bookpost.domain.studio.internal.TermsRepository;
import dev.bookpost.domain.studio.internal.UnrecordedTerms;
import dev.bookpost.domain.studio.internal.WaitlistRequestRepository;
import dev.bookpost.domain.timetable.SubstitutionRepository;
import dev.bookpost.domain.token.internal.ApiTokenRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The repositories of the studio features, bound to one transaction. Only the built-in store has the optional ones. */
@NullMarked
public interface StudioRepositories {

    /** Implemented by the resource repository of a store that supports the studio features. */
    interface Provider {
        StudioRepositories studioRepositories();
    }

    /** Returns the repositories of this transaction. A store that is not a {@link Provider} is asked for each by class. */
    static StudioRepositories of(Transaction tx) {
        return tx.resources() instanceof Provider provider
                ? provider.studioRepositories()
                : new LocatedRepositories(tx);
    }

    DirectoryRepository directory();

    FeedRepository feeds();

    PassRepository passes();

    PassLedger passLedger();

    ReportRepository reports();

    SubscriptionRepository subscriptions();

    SubstitutionRepository substitutions();

    WaitlistRepository waitlists();

    @Internal
    default Optional<AccountLinkRepository> accountLinks() {
        return Optional.empty();
    }

    @Internal
    default Optional<ApiTokenRepository> apiTokens() {
        return Optional.empty();
    }

    @Internal
    default Optional<CallRepository> calls() {
        return Optional.empty();
    }

    @Internal
    default Optional<EventRepository> events() {
        return Optional.empty();
    }

    @Internal
    default Optional<NoticeRepository> notices() {
        return Optional.empty();
    }

    @Internal
    default Optional<ScheduleRepository> schedules() {
        return Optional.empty();
    }

    @Internal
    default Optional<WaitlistRequestRepository> waitlistRequests() {
        return Optional.empty();
    }

    /** By default, every booking follows its resource's current rules. */
    @Internal
    default TermsRepository terms() {
        return new UnrecordedTerms();
    }

    /** Writes an event in the transaction of its change, if this store has an event feed. */
    @Internal
    default void addEvent(StudioEvent event) {
        events().ifPresent(events -> events.add(event));
    }

    /** Ends the tokens of a locked account that is being recovered, demoted or erased. */
    @Internal
    default void revokeApiTokens(UUID ownerId) {
        apiTokens().ifPresent(tokens -> tokens.removeOwnedBy(ownerId));
    }
}
