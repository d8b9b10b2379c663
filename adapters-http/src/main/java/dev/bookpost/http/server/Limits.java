package dev.bookpost.http.server;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** How often somebody can do something. Each process counts for itself. */
public final class Limits {

    public enum Limit {
        REQUESTS(1_000, Duration.ofSeconds(10)),
        SIGN_UPS(100, Duration.ofHours(1)),
        /** For one account from one source, so that others cannot lock its owner out. */
        WRONG_PASSWORDS(10, Duration.ofMinutes(15)),
        /** From one source, whatever the accounts: each takes a core for a moment. */
        GUESSES(100, Duration.ofMinutes(15)),
        /** That anybody can have sent to one mailbox. */
        MAILS(5, Duration.ofHours(1)),
        /** Of one member. Each sends a mail. */
        BOOKINGS(120, Duration.ofHours(1));

        private final int times;
        private final Duration period;

        Limit(int times, Duration period) {
            this.times = times;
            this.period = period;
        }
    }

    private static final int MOST_KEYS = 100_000;

    private final Cache<String, Bucket> buckets =
            Caffeine.newBuilder().maximumSize(MOST_KEYS).expireAfterAccess(Duration.ofHours(1)).build();
    private final PasswordAttempts passwordAttempts = new PasswordAttempts();
    private final Sources sources;
    private final int factor;
    private final TimeMeter time;

    Limits(Sources sources, int factor) {
        this(sources, factor, TimeMeter.SYSTEM_MILLISECONDS);
    }

    public Limits(HttpSettings settings, InstantSource clock) {
        this(new Sources(settings.trustedProxies()), settings.throttleFactor(), clock);
    }

    Limits(Sources sources, int factor, InstantSource clock) {
        this(sources, factor, new TimeMeter() {
            @Override
            public long currentTimeNanos() {
                return TimeUnit.MILLISECONDS.toNanos(clock.millis());
            }

            @Override
            public boolean isWallClockBased() {
                return true;
            }
        });
    }

    private Limits(Sources sources, int factor, TimeMeter time) {
        this.time = time;
        this.sources = sources;
        this.factor = factor;
    }

    /** @throws Refusal if the source of the request has done this too often */
    public void count(Context ctx, Limit limit) {
        count(ctx, limit, sources.of(ctx));
    }

    /** @return takes back the token of what does not count after all */
    private Bucket count(Context ctx, Limit limit, String who) {
        Bucket bucket = bucket(limit, who);
        if (!bucket.tryConsume(1)) {
            throw tooMany(ctx, bucket);
        }
        return bucket;
    }

    private Bucket bucket(Limit limit, String who) {
        long times = (long) limit.times * factor;
        return buckets.get(limit + " " + who, key -> Bucket.builder()
                .withCustomTimePrecision(time)
                .addLimit(bandwidth -> bandwidth.capacity(times).refillGreedy(times, limit.period))
                .build());
    }

    private static Refusal tooMany(Context ctx, Bucket bucket) {
        long seconds = Duration.ofNanos(bucket.estimateAbilityToConsume(1).getNanosToWaitForRefill()).toSeconds() + 1;
        ctx.header("Retry-After", String.valueOf(seconds));
        return new Refusal(Code.TOO_MANY_REQUESTS);
    }

    /**
     * To be called for each booking that a member makes or moves. Who has one can always cancel it.
     *
     * @param unproved the mailbox may belong to somebody else, who gets mails about it
     */
    public void countBooking(Context ctx, Member member, boolean unproved) {
        if (unproved) {
            count(ctx, Limit.MAILS, LimitedMembers.mailbox(member.email().value()));
        }
        if (!member.role().runsDesk()) { // a teacher may be ill
            count(ctx, Limit.BOOKINGS, member.id().toString());
        }
    }

    /** Runs what asks for a password. Only what is refused counts. */
    public <T> T countIfRefused(Context ctx, String account, Supplier<T> work) {
        return countGuess(ctx, account, failure -> true, work);
    }

    /** Like {@link #countIfRefused}, for our own use cases, whose refusals show whether the password was wrong. */
    <T> T countIfWrongPassword(Context ctx, String account, Supplier<T> work) {
        return countGuess(ctx, account, PasswordAttempts::isWrongPassword, work);
    }

    private <T> T countGuess(Context ctx, String account, Predicate<RuntimeException> isWrong, Supplier<T> work) {
        String source = sources.of(ctx);
        List<Bucket> both = List.of(bucket(Limit.GUESSES, source), bucket(Limit.WRONG_PASSWORDS, account + " " + source));
        return passwordAttempts.run(both, bucket -> tooMany(ctx, bucket), isWrong, work);
    }

    /** Counts an email that is sent even if its mailbox is at the limit. */
    public void recordEmail(String address) {
        bucket(Limit.MAILS, LimitedMembers.mailbox(address)).tryConsume(1);
    }

    /** Runs what sends a mail. What is refused sends none, and must not use up what the owner of the mailbox needs. */
    public <T> T countMail(Context ctx, String email, Supplier<T> work) {
        Bucket mails = count(ctx, Limit.MAILS, LimitedMembers.mailbox(email));
        try {
            return work.get();
        } catch (RuntimeException refusal) {
            mails.addTokens(1);
            throw refusal;
        }
    }
}
