package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.BOUNCE;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.DISPATCHER;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.health.DeliveryFigures;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.health.Overview.DeadGroup;
import dev.bookpost.domain.outbox.health.Overview.Minute;
import dev.bookpost.persistence.outbox.mysql.generated.tables.records.DispatcherRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.Result;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Computes the overview from the front of each lane, so that its cost is bounded however many emails there are. */
@NullMarked
record OverviewQuery(DSLContext db, Instant now) {

    private static final int MOST = Overview.MOST_COUNTED;
    private static final int REPLIES_PER_REASON = 100;
    private static final int RECENT_BOUNCES = 10;
    private static final Duration HOUR = Duration.ofHours(1);
    static final Condition IS_SENT = Lane.FINISHED.hasEmail().and(EMAIL.STATE.eq(MailState.SENT.name()));

    private record Queued(
            String state,
            boolean isDue,
            Instant dueAt,

            @Nullable Instant failingSince,
            @Nullable Instant publishedAt) {}

    private record Dead(UUID id, String reason, Instant diedAt, boolean isSetAside) {}

    Overview run(Instant since) {
        List<Queued> queued = Stream.of(Lane.URGENT, Lane.BULK, Lane.SENDING)
                .flatMap(lane -> front(lane).stream())
                .toList();
        // Each kind has its own limit, so that many rollbacks cannot hide a loss.
        Condition isRolledBack = MysqlProvisional.REASONS.isRolledBack();
        List<Dead> lost = latestDead(Lane.index(db), DSL.not(isRolledBack), EMAIL.NEXT_ATTEMPT_AT);
        List<Dead> rolledBack = latestDead(MysqlProvisional.rollbackIndex(db), isRolledBack, EMAIL.ROLLED_BACK_AT);
        List<Dead> dead = Stream.concat(lost.stream(), rolledBack.stream()).toList();

        List<Instant> waitingSince = queued.stream()
                .filter(email -> !email.dueAt().isAfter(now))
                .map(Queued::dueAt)
                .toList();
        List<Duration> timesToSend = db.select(EMAIL.DUE_AT, EMAIL.NEXT_ATTEMPT_AT)
                .from(Lane.index(db))
                .where(IS_SENT, EMAIL.NEXT_ATTEMPT_AT.ge(since))
                .orderBy(EMAIL.NEXT_ATTEMPT_AT.desc())
                .limit(MOST)
                .fetch(Records.mapping(Duration::between));
        return new Overview(
                stats(queued, lost.size()),
                secondsSinceFirst(Stream.of(Lane.URGENT, Lane.BULK).flatMap(this::firstThatCouldBeSent)),
                secondsSinceFirst(queued.stream().flatMap(email -> Stream.ofNullable(email.publishedAt()))),
                Math.min(MOST, waitingSince.size()),
                secondsSinceFirst(waitingSince.stream()),
                countUpToMost(queued, email -> email.failingSince() != null),
                timesToSend.size(),
                (int) timesToSend.stream().mapToLong(Duration::toSeconds).max().orElse(0),
                lastHour(waitingSince),
                deadGroups(dead),
                figures());
    }

    private List<Dead> latestDead(Table<?> index, Condition kind, Field<Instant> diedAt) {
        return db.select(
                        EMAIL.ID,
                        MysqlProvisional.REASONS.name(),
                        EMAIL.NEXT_ATTEMPT_AT,
                        DSL.field(MysqlRestoreRepository.IS_SET_ASIDE))
                .from(index)
                .where(Lane.DEAD.hasEmail(), kind)
                .orderBy(diedAt.desc())
                .limit(MOST)
                .fetch(Records.mapping(Dead::new));
    }

    private List<Queued> front(Lane lane) {
        return db.select(
                        EMAIL.STATE,
                        DSL.field(Statistics.IS_DUE_OR_PARKED),
                        EMAIL.DUE_AT,
                        EMAIL.FAILING_SINCE,
                        EMAIL.PUBLISHED_AT)
                .from(Lane.index(db))
                .where(lane.hasEmail())
                .orderBy(EMAIL.NEXT_ATTEMPT_AT)
                .limit(MOST)
                .fetch(Records.mapping(Queued::new));
    }

    private Stats stats(List<Queued> queued, int dead) {
        Map<MailState, Integer> counts = new EnumMap<>(Map.of(MailState.DEAD, dead));
        queued.forEach(email ->
                counts.merge(MailState.valueOf(email.state()), 1, (one, other) -> Math.min(MOST, one + other)));
        return new Statistics(db).stats(counts, countUpToMost(queued, Queued::isDue));
    }

    private static int countUpToMost(List<Queued> emails, Predicate<Queued> which) {
        return (int) emails.stream().filter(which).limit(MOST).count();
    }

    private Stream<Instant> firstThatCouldBeSent(Lane lane) {
        return db
                .select(EMAIL.NEXT_ATTEMPT_AT)
                .from(Lane.index(db))
                .where(lane.hasEmail(), Lane.IS_DUE, Claims.isFirstOfItsGroup(db))
                .orderBy(EMAIL.NEXT_ATTEMPT_AT)
                .limit(1)
                .fetch(EMAIL.NEXT_ATTEMPT_AT)
                .stream();
    }

    private int secondsSinceFirst(Stream<Instant> times) {
        return times.min(Comparator.naturalOrder())
                .map(first -> (int) Duration.between(first, now).toSeconds())
                .orElse(0);
    }

    private List<Minute> lastHour(List<Instant> waitingSince) {
        Instant start = now.minus(HOUR);
        Field<Long> micros = EMAIL.NEXT_ATTEMPT_AT.coerce(Long.class);
        Field<Long> minute = DSL.field(DSL.name("began"), Long.class);
        Field<Long> ownMinute = micros.minus(micros.mod(DSL.inline(TimeUnit.MINUTES.toMicros(1))))
                .as(minute);
        Map<Instant, Minute> minutes = new TreeMap<>();
        db.select(minute, DSL.count())
                .from(DSL.select(ownMinute)
                        .from(Lane.index(db))
                        .where(IS_SENT, EMAIL.NEXT_ATTEMPT_AT.ge(start))
                        .limit(10 * MOST)
                        .asTable("recent"))
                .groupBy(minute)
                .fetch(row -> new Minute(Instant.EPOCH.plus(row.value1(), ChronoUnit.MICROS), row.value2(), 0))
                .forEach(sent -> minutes.put(sent.at(), sent));
        waitingSince.stream()
                .filter(start::isBefore)
                .map(time -> new Minute(time.truncatedTo(ChronoUnit.MINUTES), 0, 1))
                .forEach(one ->
                        minutes.merge(one.at(), one, (all, _) -> new Minute(all.at(), all.sent(), all.waiting() + 1)));
        return List.copyOf(minutes.values());
    }

    /** Takes the emails that died last first. */
    private List<DeadGroup> deadGroups(List<Dead> dead) {
        return dead.stream()
                .filter(email -> !email.isSetAside())
                .collect(Collectors.groupingBy(Dead::reason))
                .values()
                .stream()
                .map(alike -> new DeadGroup(
                        Reason.valueOf(alike.getFirst().reason()),
                        alike.size(),
                        alike.getFirst().diedAt(),
                        usualReply(alike)))
                .sorted(Comparator.comparingInt(DeadGroup::mails).reversed())
                .toList();
    }

    private @Nullable String usualReply(List<Dead> emails) {
        List<UUID> ids = emails.stream().limit(REPLIES_PER_REASON).map(Dead::id).toList();
        List<List<Attempt>> logs = new MysqlWaits(db).logsOf(ids);
        return logs.stream()
                .filter(log -> !log.isEmpty() && log.getLast().text() != null)
                .collect(Collectors.groupingBy(log -> log.getLast().text(), Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    private DeliveryFigures figures() {
        Result<DispatcherRecord> running = db.fetch(DISPATCHER, Statistics.IS_RUNNING);
        Field<String> recipient =
                DSL.field(DSL.select(EMAIL.RECIPIENT).from(EMAIL).where(EMAIL.ID.eq(BOUNCE.EMAIL_ID)));
        return new DeliveryFigures(
                running.stream()
                        .mapToDouble(DispatcherRecord::getSendsPerSecond)
                        .sum(),
                running.stream().mapToInt(DispatcherRecord::getSlowSends).sum(),
                db.select(
                                BOUNCE.EMAIL_ID,
                                recipient,
                                BOUNCE.TYPE,
                                BOUNCE.STATUS,
                                BOUNCE.RECEIVED_AT,
                                BOUNCE.EXPLANATION)
                        .from(BOUNCE)
                        .where(DSL.length(recipient).gt(0))
                        .orderBy(BOUNCE.RECEIVED_AT.desc())
                        .limit(RECENT_BOUNCES)
                        .fetch(Records.mapping(
                                (id, address, type, status, at, words) -> new DeliveryFigures.BouncedEmail(
                                        id, address, new Bounce(BounceType.valueOf(type), status, at, words)))));
    }
}
