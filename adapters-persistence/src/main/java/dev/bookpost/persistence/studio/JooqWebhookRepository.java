package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.EVENT_WEBHOOK;

import dev.bookpost.domain.studio.events.EventCursor;
import dev.bookpost.domain.studio.events.WebhookEndpoint;
import dev.bookpost.domain.studio.events.WebhookRepository;
import dev.bookpost.persistence.generated.tables.records.EventWebhookRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
record JooqWebhookRepository(DSLContext db) implements WebhookRepository {
    @Override
    public void start(EventCursor first) {
        db.insertInto(EVENT_WEBHOOK)
                .set(EVENT_WEBHOOK.CURSOR_POSITION, first.position())
                .set(EVENT_WEBHOOK.CURSOR_EVENT_ID, first.eventId())
                .onConflictDoNothing()
                .execute();
    }

    @Override
    public Optional<State> find() {
        return db.fetchOptional(EVENT_WEBHOOK).map(JooqWebhookRepository::toState);
    }

    @Override
    public Optional<State> claim(UUID holder, Instant now, Instant until) {
        return db.update(EVENT_WEBHOOK)
                .set(EVENT_WEBHOOK.LEASE, holder)
                .set(EVENT_WEBHOOK.LEASED_UNTIL, until)
                .where(DSL.or(
                        EVENT_WEBHOOK.LEASE.isNull(),
                        EVENT_WEBHOOK.LEASE.eq(holder),
                        EVENT_WEBHOOK.LEASED_UNTIL.le(now)))
                .and(EVENT_WEBHOOK.NEXT_ATTEMPT_AT.isNull().or(EVENT_WEBHOOK.NEXT_ATTEMPT_AT.le(now)))
                .returning()
                .fetchOptional()
                .map(JooqWebhookRepository::toState);
    }

    @Override
    public boolean settle(UUID holder, State state) {
        Attempt last = state.lastAttempt();
        return db.update(EVENT_WEBHOOK)
                        .set(EVENT_WEBHOOK.CURSOR_POSITION, state.cursor().position())
                        .set(EVENT_WEBHOOK.CURSOR_EVENT_ID, state.cursor().eventId())
                        .set(EVENT_WEBHOOK.FAILURES, state.failures())
                        .set(EVENT_WEBHOOK.NEXT_ATTEMPT_AT, state.nextAttemptAt())
                        .set(EVENT_WEBHOOK.LAST_ATTEMPT_AT, last == null ? null : last.at())
                        .set(
                                EVENT_WEBHOOK.LAST_RESULT,
                                last == null ? null : last.result().code())
                        .setNull(EVENT_WEBHOOK.LEASE)
                        .setNull(EVENT_WEBHOOK.LEASED_UNTIL)
                        .where(EVENT_WEBHOOK.LEASE.eq(holder))
                        .execute()
                == 1;
    }

    @Override
    public void retryNow() {
        db.update(EVENT_WEBHOOK).setNull(EVENT_WEBHOOK.NEXT_ATTEMPT_AT).execute();
    }

    @Override
    public void schedule(Alert alert, @Nullable Instant dueAt) {
        db.update(EVENT_WEBHOOK).set(column(alert), dueAt).execute();
    }

    @Override
    public boolean claimAlert(Alert alert, Instant now, Instant until) {
        return db.update(EVENT_WEBHOOK)
                        .set(column(alert), until)
                        .where(column(alert).le(now))
                        .execute()
                == 1;
    }

    private static Field<Instant> column(Alert alert) {
        return switch (alert) {
            case FAILING -> EVENT_WEBHOOK.FAILURE_ALERT_AT;
            case GAP -> EVENT_WEBHOOK.GAP_ALERT_AT;
        };
    }

    private static State toState(EventWebhookRecord row) {
        Attempt last = row.getLastResult() == null
                ? null
                : new Attempt(row.getLastAttemptAt(), new WebhookEndpoint.Result(row.getLastResult()));
        return new State(
                new EventCursor(row.getCursorPosition(), row.getCursorEventId()),
                row.getFailures(),
                row.getNextAttemptAt(),
                last);
    }
}
