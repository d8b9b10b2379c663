package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailContent.EMAIL_CONTENT;
import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;

import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.NullMarked;

/** Reads and cleans up the contents that several emails share. */
@NullMarked
final class SharedContents {

    /** An email's whole payload. */
    static final Field<JSONB> PAYLOAD = DSL.when(EMAIL_OUTBOX.CONTENT_ID.isNull(), EMAIL_OUTBOX.PAYLOAD)
            .else_(DSL.field("({0} || {1})", SQLDataType.JSONB, ofEmail(EMAIL_CONTENT.PAYLOAD), EMAIL_OUTBOX.PAYLOAD));

    /** The size of an email's shared contents, or zero. */
    static final Field<Integer> BYTES =
            DSL.when(EMAIL_OUTBOX.CONTENT_ID.isNull(), DSL.inline(0)).else_(ofEmail(EMAIL_CONTENT.PAYLOAD_BYTES));

    private SharedContents() {}

    static <T> Field<T> ofEmail(Field<T> column) {
        return DSL.field(DSL.select(column).from(EMAIL_CONTENT).where(EMAIL_CONTENT.ID.eq(EMAIL_OUTBOX.CONTENT_ID)));
    }

    /** Deletes the contents that the trigger missed, because their last emails were deleted at the same time. */
    static void deleteUnused(DSLContext db) {
        db.deleteFrom(EMAIL_CONTENT)
                .whereNotExists(DSL.selectOne().from(EMAIL_OUTBOX).where(EMAIL_OUTBOX.CONTENT_ID.eq(EMAIL_CONTENT.ID)))
                .execute();
    }
}
