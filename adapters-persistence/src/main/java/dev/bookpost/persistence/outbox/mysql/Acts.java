package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.ACT;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.actionlog.LogEntry;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.persistence.outbox.sql.StoreConventions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** The log of what operators have done, inside an open transaction. */
@NullMarked
record Acts(DSLContext db) {

    /** An action on many emails is added in batches, with the same id. */
    void add(UUID id, String operator, LoggedAction action, int emails) {
        db.insertInto(ACT)
                .set(ACT.ID, id)
                .set(ACT.ACTED_AT, Sql.NOW)
                .set(ACT.OPERATOR, Sql.text(operator, ACT.OPERATOR))
                .set(ACT.KIND, action.category().name())
                .set(ACT.EXACT_KIND, StoreConventions.exactKind(action))
                .set(ACT.MAILS, emails)
                .onDuplicateKeyUpdate()
                .set(ACT.MAILS, ACT.MAILS.plus(emails))
                .execute();
    }

    int emailsIn(UUID id) {
        return db.select(ACT.MAILS)
                .from(ACT)
                .where(ACT.ID.eq(id))
                .fetchOptional(ACT.MAILS)
                .orElse(0);
    }

    List<LogEntry> latest(int limit) {
        return db.select(ACT.ACTED_AT, ACT.OPERATOR, DSL.coalesce(ACT.EXACT_KIND, ACT.KIND), ACT.MAILS)
                .from(ACT)
                .orderBy(ACT.ACTED_AT.desc())
                .limit(limit)
                .fetch(Records.mapping(LogEntry::new));
    }

    Optional<LogEntry> latestAbout(UUID email) {
        return db.select(ACT.ACTED_AT, ACT.OPERATOR, ACT.KIND, ACT.MAILS)
                .from(ACT)
                .where(ACT.ID.eq(DSL.select(EMAIL.ACT).from(EMAIL).where(EMAIL.ID.eq(email))))
                .fetchOptional(Records.mapping(LogEntry::new));
    }

    /** A host's login name can be the address in any case. */
    void eraseOperator(String address) {
        Condition isOperator = Sql.lowerCaseText(db, ACT.OPERATOR).eq(address);
        for (UUID id : db.select(ACT.ID).from(ACT).where(isOperator).fetch(ACT.ID)) {
            db.update(ACT)
                    .set(ACT.OPERATOR, Sql.text("", ACT.OPERATOR))
                    .where(ACT.ID.eq(id))
                    .execute();
        }
    }
}
