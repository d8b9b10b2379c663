package dev.bookpost.persistence.outbox;

import static dev.bookpost.persistence.generated.Tables.EMAIL_OUTBOX;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_ACT;
import static dev.bookpost.persistence.generated.Tables.OUTBOX_CONTROL;

import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.internal.desk.InternalDesk;
import dev.bookpost.domain.outbox.internal.desk.SuppressionRepository;
import dev.bookpost.domain.outbox.internal.resend.LossRepository;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import dev.bookpost.domain.outbox.internal.restore.RestoreRepository;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** The queries of {@link JooqOperatorRepository} that are not API. */
@NullMarked
record JooqInternalDesk(DSLContext db) implements InternalDesk {

    @Override
    public List<UUID> withEndedLease() {
        return db.select(EMAIL_OUTBOX.ID)
                .from(EMAIL_OUTBOX)
                .where(
                        EMAIL_OUTBOX.LEASE.isNotNull(),
                        EMAIL_OUTBOX.NEXT_ATTEMPT_AT.lt(JooqOutboxRepository.currentInstant()))
                .limit(OperatorRepository.MOST_COUNTED)
                .fetch(EMAIL_OUTBOX.ID);
    }

    /** PostgreSQL deletes large values without reading them, so one part is enough. */
    @Override
    public List<List<UUID>> inPortions(List<UUID> ids) {
        return List.of(ids);
    }

    @Override
    public boolean isPaused() {
        return db.fetchExists(OUTBOX_CONTROL, OUTBOX_CONTROL.PAUSED_SINCE.isNotNull());
    }

    @Override
    public int emailCountOfLogEntry(UUID entry) {
        return db.select(OUTBOX_ACT.MAILS)
                .from(OUTBOX_ACT)
                .where(OUTBOX_ACT.ID.eq(entry))
                .fetchOptional(OUTBOX_ACT.MAILS)
                .orElse(0);
    }

    @Override
    public SuppressionRepository suppressions() {
        return new JooqSuppressions(db);
    }

    @Override
    public LossRepository losses() {
        return new JooqLossRepository(db);
    }

    @Override
    public RestoreRepository restores() {
        return new JooqRestoreRepository(db);
    }

    @Override
    public List<String> conflictingSchemas() {
        return DispatcherReports.conflictingSchemas(db);
    }

    @Override
    public Optional<ResendRepository> resends() {
        return Optional.of(new JooqResendRepository(db));
    }
}
