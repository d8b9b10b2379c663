package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.MailState;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jspecify.annotations.NullMarked;

/** The values of the generated column by which emails are indexed. Each lane is ordered by {@code next_attempt_at}. */
@NullMarked
enum Lane {
    URGENT,
    BULK,
    SENDING,
    DEAD,
    FINISHED;

    static final Condition IS_WAITING = EMAIL.LANE.in(URGENT.name(), BULK.name());
    static final Condition IS_UNFINISHED = EMAIL.LANE.in(URGENT.name(), BULK.name(), SENDING.name(), DEAD.name());
    static final Condition IS_DUE = EMAIL.NEXT_ATTEMPT_AT.le(Sql.NOW);

    static Table<?> index(DSLContext db) {
        return Sql.forceIndex(db, EMAIL, "by_lane");
    }

    /** Orders each lane by origin first. */
    static Table<?> indexByOrigin(DSLContext db) {
        return Sql.forceIndex(db, EMAIL, "by_origin");
    }

    /** Matches the lanes that hold emails in these states. */
    static Condition hasAny(Set<MailState> states) {
        return EMAIL.LANE.in(states.stream()
                .flatMap(state -> switch (state) {
                    case PENDING, PUBLISHED -> Stream.of(URGENT, BULK);
                    case SENDING -> Stream.of(SENDING);
                    case DEAD -> Stream.of(DEAD);
                    case SENT, WITHDRAWN, EXPIRED, DISCARDED -> Stream.of(FINISHED);
                })
                .map(Lane::name)
                .toList());
    }

    Condition hasEmail() {
        return EMAIL.LANE.eq(name());
    }
}
