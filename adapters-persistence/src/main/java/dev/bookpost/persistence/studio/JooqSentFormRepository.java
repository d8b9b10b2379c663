package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.SENT_FORM;

import dev.bookpost.domain.studio.forms.SentFormRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqSentFormRepository(DSLContext db) implements SentFormRepository {
    @Override
    public boolean claim(byte[] id, Duration lease) {
        return db.insertInto(SENT_FORM)
                        .set(SENT_FORM.ID, id)
                        .set(SENT_FORM.EXPIRES_AT, after(lease))
                        .onConflict(SENT_FORM.ID)
                        .doUpdate()
                        .setNull(SENT_FORM.ANSWER)
                        .set(SENT_FORM.EXPIRES_AT, after(lease))
                        .where(SENT_FORM.EXPIRES_AT.lt(DSL.currentInstant()))
                        .execute()
                == 1;
    }

    @Override
    public Optional<byte[]> answer(byte[] id) {
        return db.select(SENT_FORM.ANSWER)
                .from(SENT_FORM)
                .where(SENT_FORM.ID.eq(id))
                .fetchOptional(SENT_FORM.ANSWER);
    }

    @Override
    public void keep(byte[] id, byte[] answer, Duration lifetime) {
        db.insertInto(SENT_FORM)
                .set(SENT_FORM.ID, id)
                .set(SENT_FORM.ANSWER, answer)
                .set(SENT_FORM.EXPIRES_AT, after(lifetime))
                .onConflict(SENT_FORM.ID)
                .doUpdate()
                .setNonKeyToExcluded()
                .execute();
    }

    @Override
    public void remove(byte[] id) {
        db.deleteFrom(SENT_FORM).where(SENT_FORM.ID.eq(id)).execute();
    }

    @Override
    public void removeExpired() {
        db.deleteFrom(SENT_FORM)
                .where(SENT_FORM.EXPIRES_AT.lt(DSL.currentInstant()))
                .execute();
    }

    private static Field<Instant> after(Duration time) {
        return DSL.field(
                "now() + {0} * interval '1 second'", SENT_FORM.EXPIRES_AT.getDataType(), DSL.val(time.toSeconds()));
    }
}
