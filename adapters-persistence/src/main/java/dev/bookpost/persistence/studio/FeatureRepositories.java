package dev.bookpost.persistence.studio;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.directory.DirectoryRepository;
import dev.bookpost.domain.feed.FeedRepository;
import dev.bookpost.domain.notice.SubscriptionRepository;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.report.ReportRepository;
import dev.bookpost.domain.timetable.SubstitutionRepository;
import dev.bookpost.domain.waitlist.WaitlistRepository;
import dev.bookpost.persistence.member.JooqDirectoryRepository;
import java.util.Map;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** The PostgreSQL implementations of the optional studio features' ports. */
@NullMarked
public final class FeatureRepositories {
    private static final Map<Class<?>, Function<DSLContext, ?>> BY_PORT = Map.of(
            DirectoryRepository.class, JooqDirectoryRepository::new,
            FeedRepository.class, JooqFeedRepository::new,
            PassRepository.class, JooqPassRepository::new,
            ReportRepository.class, JooqReportRepository::new,
            SubscriptionRepository.class, JooqSubscriptionRepository::new,
            SubstitutionRepository.class, JooqSubstitutionRepository::new,
            WaitlistRepository.class, JooqWaitlistRepository::new);

    private FeatureRepositories() {}

    public static <T> T open(Class<T> port, DSLContext db) {
        return port.cast(requireNonNull(BY_PORT.get(port), port::getName).apply(db));
    }
}
