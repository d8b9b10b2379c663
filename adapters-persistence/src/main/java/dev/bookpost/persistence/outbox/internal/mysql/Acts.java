package dev.bookpost.persistence.outbox.internal.mysql;

import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.ACT;
import static dev.bookpost.persistence.outbox.internal.mysql.generated.Tables.EMAIL;

import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.OperatorRepository.Act;
import dev.bookpost.persistence.outbox.internal.StoreConventions;
import dev.bookpost.persistence.outbox.internal.mysql.generated.tables.records.ActRecord;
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
    void add(UUID id, String operator, Act.Kind kind, int emails) {
        db.insertInto(ACT)
                .set(ACT.ID, id)
                .set(ACT.ACTED_AT, Sql.NOW)
                .set(ACT.OPERATOR, Sql.text(operator, ACT.OPERATOR))
                .set(ACT.KIND, kind.name())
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

    List<Act> latest(int limit) {
        return db.selectFrom(ACT)
                .where(ACT.EXACT_KIND.isNull())
                .orderBy(ACT.ACTED_AT.desc())
                .limit(limit)
                .fetch(Acts::toAct);
    }

    void addChange(String operator, String kind) {
        UUID id = UUID.randomUUID();
        add(id, operator, StoreConventions.OTHER_ACT, 0);
        setExactKind(id, kind);
    }

    /** Gives an entry a kind that earlier releases do not know. They show the one that it was added with. */
    void setExactKind(UUID id, String kind) {
        db.update(ACT).set(ACT.EXACT_KIND, kind).where(ACT.ID.eq(id)).execute();
    }

    List<OperatorRepository.Change> latestChanges(int limit) {
        return db.select(ACT.ACTED_AT, ACT.OPERATOR, DSL.coalesce(ACT.EXACT_KIND, ACT.KIND), ACT.MAILS)
                .from(ACT)
                .orderBy(ACT.ACTED_AT.desc())
                .limit(limit)
                .fetch(Records.mapping(OperatorRepository.Change::new));
    }

    Optional<Act> latestAbout(UUID email) {
        return db.selectFrom(ACT)
                .where(ACT.ID.eq(DSL.select(EMAIL.ACT).from(EMAIL).where(EMAIL.ID.eq(email))))
                .fetchOptional(Acts::toAct);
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

    private static Act toAct(ActRecord row) {
        return new Act(row.getActedAt(), row.getOperator(), Act.Kind.valueOf(row.getKind()), row.getMails());
    }
}
