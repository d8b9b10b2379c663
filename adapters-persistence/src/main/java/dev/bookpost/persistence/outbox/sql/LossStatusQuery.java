package dev.bookpost.persistence.outbox.sql;

import static dev.bookpost.persistence.outbox.sql.ResendTables.tableOf;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.LastAttempt;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.resend.EmailOutline;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.LossStatus;
import dev.bookpost.domain.outbox.resend.Repair;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the {@link LossStatus} of emails by their ids, with one statement that looks up a few rows for each. */
@NullMarked
final class LossStatusQuery {

    /** The states in which a bounce makes an email undelivered. One that has died or was withdrawn since is dealt with as that. */
    private static final Set<MailState> CAN_BE_UNDELIVERED =
            EnumSet.of(MailState.PENDING, MailState.SENDING, MailState.PUBLISHED, MailState.SENT);

    /**
     * A final repair by one copy outweighs a provisional one by another, and that outweighs an undone one. So that one MAX finds the
     * weightiest, the query encodes each as a time. An undone repair has the time of its discard, and the others have this time or
     * {@link #FINAL}, which are later than any discard. Neither is ever stored.
     */
    private static final Instant PROVISIONAL = Instant.parse("9999-01-01T00:00:00Z");

    private static final Instant FINAL = PROVISIONAL.plusSeconds(1);

    private final DSLContext db;
    private final ResendTables tables;
    private final ResendTables.Emails emails;
    private final ResendTables.Outcomes outcomes;
    private final ResendTables.Bounces bounces;
    private final ResendTables.Links links;
    private final Table<?> later;
    private final Field<String> providerFailure;
    private final Field<Instant> encodedRepair;
    private final Field<Integer> uncertainCopies;
    private final Field<UUID> ownLink;
    private final Field<Integer> beforeRestore;
    private final boolean hasLinks;

    /** Takes whether there are any links that this database user may read. */
    LossStatusQuery(DSLContext db, ResendTables tables, boolean hasLinks) {
        this.db = db;
        this.tables = tables;
        this.hasLinks = hasLinks;
        emails = tables.emails();
        outcomes = tables.outcomes();
        bounces = tables.bounces();
        links = tables.links();
        later = tableOf(links.copyId()).as("later");
        providerFailure = outcomes.providerFailure().as("provider_failure");
        encodedRepair = (hasLinks ? encodeRepair() : DSL.inline(null, outcomes.endedAt())).as("repaired_until");
        uncertainCopies = (hasLinks ? countUncertainCopies() : DSL.inline(0)).as("uncertain_copies");
        ownLink = (hasLinks ? links.copyId() : DSL.inline(null, links.copyId())).as("own_link");
        beforeRestore = DSL.when(tables.attempts().endedBeforeRestore(), DSL.inline(1))
                .else_(DSL.inline(0))
                .as("before_restore");
    }

    private Field<Instant> encodeRepair() {
        Condition isDiscarded = outcomes.state()
                .eq(MailState.DISCARDED.name())
                .and(outcomes.reason().eq(Reason.OPERATOR.name()));
        Condition isUnfinished = outcomes.state()
                .in(Stream.of(MailState.PENDING, MailState.SENDING, MailState.PUBLISHED, MailState.DEAD)
                        .map(MailState::name)
                        .toList());
        Field<Instant> provisional = DSL.val(PROVISIONAL, outcomes.endedAt());
        Field<Instant> end = DSL.when(isDiscarded, outcomes.endedAt())
                .when(isUnfinished, provisional)
                .else_(DSL.val(FINAL, outcomes.endedAt()));
        return overLaterCopies(DSL.max(DSL.coalesce(ofLaterCopy(end, DSL.noCondition()), provisional)));
    }

    private static Repair toRepair(@Nullable Instant encoded) {
        if (encoded == null) {
            return Repair.NONE;
        }
        if (encoded.isBefore(PROVISIONAL)) {
            return new Repair.Undone(encoded);
        }
        return encoded.equals(FINAL) ? new Repair.Final() : new Repair.Provisional();
    }

    private Field<Integer> countUncertainCopies() {
        return overLaterCopies(
                DSL.count(ofLaterCopy(emails.seq(), outcomes.uncertain().eq(true))));
    }

    /** Aggregates the later copies in the email's family. The outer query has joined the email's own link, if it is a copy. */
    private <T> Field<T> overLaterCopies(Field<T> aggregate) {
        return DSL.field(DSL.select(aggregate)
                .from(later)
                .where(DSL.coalesce(links.firstId(), emails.id()).eq(later.field(links.firstId())))
                .and(links.copyId().isNull().or(links.copiedAt().lt(later.field(links.copiedAt())))));
    }

    /** Returns a column of one of those copies, or null unless that meets the condition. */
    private <T> Field<T> ofLaterCopy(Field<T> column, Condition condition) {
        return DSL.field(DSL.select(column)
                .from(tableOf(emails.id()))
                .where(emails.id().eq(later.field(links.copyId())), condition));
    }

    Map<UUID, LossStatus> statusOf(Collection<UUID> ids) {
        return run(ids, List.of(), (row, status) -> status);
    }

    Map<UUID, LossRepository.OutlineWithStatus> outlinesOf(Collection<UUID> ids) {
        return run(
                ids,
                List.of(emails.seq(), emails.kind(), emails.reference(), emails.group(), emails.subject()),
                (row, status) -> new LossRepository.OutlineWithStatus(toOutline(row), status));
    }

    private EmailOutline toOutline(Record row) {
        return new EmailOutline(
                row.get(emails.id()),
                row.get(emails.seq()),
                row.get(emails.kind()),
                row.get(emails.recipient()),
                row.get(emails.reference()),
                row.get(emails.group()),
                row.get(tables.attempts().enqueuedAt()),
                row.get(outcomes.uncertain()),
                row.get(emails.subject()));
    }

    private <T> Map<UUID, T> run(
            Collection<UUID> ids, List<Field<?>> otherColumns, BiFunction<Record, LossStatus, T> toResult) {
        Table<?> joined = tableOf(emails.id())
                .leftJoin(tableOf(bounces.emailId()))
                .on(
                        IdLists.lookUp(db, bounces.emailId(), emails.id()),
                        bounces.type().ne(BounceType.COMPLAINT.name()));
        Map<UUID, T> results = new HashMap<>();
        db.select(emails.id(), emails.recipient(), outcomes.reason(), outcomes.endedAt(), beforeRestore)
                .select(tables.lastAttemptColumns())
                .select(bounces.datedColumns())
                .select(otherColumns)
                .select(outcomes.dismissedAt(), providerFailure, encodedRepair, uncertainCopies, ownLink)
                .select(bounces.atForward(), bounces.listed())
                .from(
                        hasLinks
                                ? joined.leftJoin(tableOf(links.copyId()))
                                        .on(IdLists.lookUp(db, links.copyId(), emails.id()))
                                : joined)
                .where(IdLists.contain(db, emails.id(), ids))
                .collect(Collectors.groupingBy(row -> row.get(emails.id())))
                .forEach((id, rows) ->
                        results.put(id, toResult.apply(rows.getFirst(), toStatus(withoutOutdated(rows)))));
        return results;
    }

    /** Leaves out the bounces of earlier attempts. If none is left, the email keeps one row, as if it had never bounced. */
    private List<Record> withoutOutdated(List<Record> rows) {
        Record first = rows.getFirst();
        Optional<LastAttempt> last = tables.readLastAttempt(first);
        List<Record> counted = rows.stream()
                .filter(row -> row.get(bounces.type()) == null
                        || bounces.readDated(row).counts(last))
                .toList();
        if (!counted.isEmpty()) {
            return counted;
        }
        Stream.of(bounces.type(), bounces.status(), bounces.explanation(), bounces.atForward(), bounces.listed())
                .forEach(column -> first.set(column, null));
        return List.of(first);
    }

    /** Takes an email's row, once for each of its bounces. */
    private LossStatus toStatus(List<Record> rows) {
        Record worst = Collections.max(rows, Comparator.comparingInt(this::weightOf));
        BounceDetails details = new BounceDetails(
                worst.get(bounces.explanation()),
                Boolean.TRUE.equals(worst.get(bounces.atForward())),
                rows.stream().anyMatch(row -> Boolean.TRUE.equals(row.get(bounces.listed()))));
        return new LossStatus(
                lossOf(rows, worst, details),
                details,
                worst.get(outcomes.dismissedAt()),
                toRepair(worst.get(encodedRepair)),
                worst.get(uncertainCopies) > 0,
                worst.get(ownLink) != null,
                worst.get(beforeRestore) == 1);
    }

    /** A hard bounce says more than a soft one, unless it has neither a status nor an explanation. Then it only says that the provider has listed the address. */
    private int weightOf(Record row) {
        if (!BounceType.HARD.name().equals(row.get(bounces.type()))) {
            return 1;
        }
        return row.get(bounces.status()) == null && row.get(bounces.explanation()) == null ? 0 : 2;
    }

    /** The bounce that says most gives the cause, and the earliest one the time. */
    private @Nullable UndeliveredEmail lossOf(List<Record> rows, Record worst, BounceDetails details) {
        UUID id = worst.get(emails.id());
        String recipient = worst.get(emails.recipient());
        MailState state = MailState.valueOf(worst.get(outcomes.state()));
        boolean wasSkipped = Reason.SUPPRESSED.name().equals(worst.get(outcomes.reason()));
        if (recipient.isEmpty() || !(wasSkipped || CAN_BE_UNDELIVERED.contains(state))) {
            return null;
        }
        Instant finishedAt = wasSkipped || state == MailState.SENT ? worst.get(outcomes.endedAt()) : null;
        if (worst.get(bounces.type()) == null) {
            return wasSkipped ? UndeliveredEmail.suppressed(id, recipient, requireNonNull(finishedAt)) : null;
        }
        Bounce bounce = new Bounce(
                BounceType.valueOf(worst.get(bounces.type())),
                worst.get(bounces.status()),
                Collections.min(
                        rows.stream().map(row -> row.get(bounces.receivedAt())).toList()),
                details.explanation());
        return UndeliveredEmail.bounced(id, recipient, bounce, details, worst.get(providerFailure), finishedAt);
    }
}
