package dev.bookpost.persistence.studio;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.feed.FeedRepository;
import dev.bookpost.domain.notice.SubscriptionRepository;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.report.ReportRepository;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.timetable.SubstitutionRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import java.util.Map;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** The PostgreSQL implementations of the optional studio features' ports. */
@NullMarked
public final class FeatureRepositories {
    private static final Map<Class<?>, Function<StudioRepositories, ?>> BY_PORT = Map.of(
            DirectoryRepository.class, StudioRepositories::directory,
            FeedRepository.class, StudioRepositories::feeds,
            PassRepository.class, StudioRepositories::passes,
            PassLedger.class, StudioRepositories::passLedger,
            ReportRepository.class, StudioRepositories::reports,
            SubscriptionRepository.class, StudioRepositories::subscriptions,
            SubstitutionRepository.class, StudioRepositories::substitutions,
            WaitlistRepository.class, StudioRepositories::waitlists);

    private FeatureRepositories() {}

    /** Returns the repositories bound to this transaction. */
    public static StudioRepositories on(DSLContext db) {
        return new JooqStudioRepositories(db);
    }

    /** Looks one up by class, for callers that predate {@link StudioRepositories}. */
    public static <T> T open(Class<T> port, DSLContext db) {
        return port.cast(requireNonNull(BY_PORT.get(port), port::getName).apply(on(db)));
    }
}
