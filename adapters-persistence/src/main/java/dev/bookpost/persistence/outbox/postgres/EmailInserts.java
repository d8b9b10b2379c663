package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameter;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameters;
import static dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository.currentInstant;

import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.contents.VersionedContents;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.persistence.jdbc.Json;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Inserts emails that are rendered from templates, inside an open transaction. */
@NullMarked
record EmailInserts(DSLContext db, PayloadCipher cipher, Origin origin) {

    /** A column, and how to get its value from an email. */
    private record Column<T>(Field<T> field, Function<NewMail, @Nullable T> value) {

        void bind(SqlTemplate.Call call, NewMail mail) {
            call.bind(field, value.apply(mail));
        }

        /** Returns the values of all emails as one parameter. */
        Field<String[]> asArray(List<NewMail> mails) {
            return DSL.val(mails.stream().map(mail -> text(value.apply(mail))).toArray(String[]::new));
        }

        /** The toString of JSONB would parse it. */
        private static @Nullable String text(@Nullable Object value) {
            return value instanceof JSONB json ? json.data() : Objects.toString(value, null);
        }

        Field<T> fromArray() {
            return DSL.field(DSL.name("given", field.getName())).cast(field);
        }
    }

    private static final Column<Instant> REQUESTED_TIME = new Column<>(EMAIL_OUTBOX.DUE_AT, NewMail::dueAt);
    private static final Field<Instant> DUE_AT = DSL.greatest(parameter(EMAIL_OUTBOX.DUE_AT), currentInstant());
    private static final SqlTemplate INSERT = new SqlTemplate(SQL.insertInto(EMAIL_OUTBOX)
            .set(parameters(columns(new AesPayloadCipher(null), Origin.UNMARKED).stream()
                    .map(Column::field)
                    .toArray(Field<?>[]::new)))
            .set(EMAIL_OUTBOX.DUE_AT, DUE_AT)
            .set(EMAIL_OUTBOX.NEXT_ATTEMPT_AT, DUE_AT));

    private static List<Column<?>> columns(PayloadCipher cipher, Origin origin) {
        return List.of(
                new Column<>(EMAIL_OUTBOX.KIND, NewMail::kind),
                new Column<>(
                        EMAIL_OUTBOX.VERSION,
                        mail -> mail.contents() instanceof VersionedContents newer
                                ? newer.version()
                                : VersionedContents.BASE_VERSION),
                new Column<>(EMAIL_OUTBOX.REFERENCE, NewMail::reference),
                new Column<>(EMAIL_OUTBOX.GROUP_KEY, NewMail::group),
                new Column<>(EMAIL_OUTBOX.RECIPIENT, mail -> mail.recipient().value()),
                new Column<>(EMAIL_OUTBOX.LOCALE, mail -> mail.locale().toLanguageTag()),
                new Column<>(
                        EMAIL_OUTBOX.PAYLOAD,
                        mail -> JSONB.valueOf(
                                cipher.encrypt(Json.write(mail.contents()).data()))),
                new Column<>(EMAIL_OUTBOX.ORIGIN, mail -> origin.id()),
                new Column<>(EMAIL_OUTBOX.BULK, NewMail::bulk),
                new Column<>(EMAIL_OUTBOX.EXPIRES_AT, NewMail::expiresAt));
    }

    void insert(NewMail mail) {
        SqlTemplate.Call call = INSERT.on(db);
        columns(cipher, origin).forEach(column -> column.bind(call, mail));
        REQUESTED_TIME.bind(call, mail);
        call.execute();
    }

    /** Takes one statement for any number of emails, and keeps their order. */
    void insertAll(List<NewMail> mails) {
        List<Column<?>> copied = columns(cipher, origin);
        List<Column<?>> given =
                Stream.concat(copied.stream(), Stream.of(REQUESTED_TIME)).toList();
        Table<?> rows = DSL.table(
                "unnest({0}) with ordinality as given ({1}, place)",
                DSL.list(given.stream().map(column -> column.asArray(mails)).toList()),
                DSL.list(given.stream()
                        .map(column -> column.field().getUnqualifiedName())
                        .toList()));
        Field<Instant> dueAt = DSL.greatest(REQUESTED_TIME.fromArray(), currentInstant());
        db.insertInto(
                        EMAIL_OUTBOX,
                        Stream.concat(given.stream().map(Column::field), Stream.of(EMAIL_OUTBOX.NEXT_ATTEMPT_AT))
                                .toList())
                .select(DSL.select(copied.stream().map(Column::fromArray).toList())
                        .select(dueAt, dueAt)
                        .from(rows)
                        .orderBy(DSL.field(DSL.name("given", "place"))))
                .execute();
    }
}
