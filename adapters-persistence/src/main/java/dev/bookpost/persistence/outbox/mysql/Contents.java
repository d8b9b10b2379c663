package dev.bookpost.persistence.outbox.mysql;

import static dev.bookpost.persistence.outbox.mysql.generated.Tables.CONTENT;
import static dev.bookpost.persistence.outbox.mysql.generated.Tables.EMAIL;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.Portions;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Contents that are large or have several recipients. They are kept apart, so that updating an email never logs them. */
@NullMarked
record Contents(DSLContext db) {

    /** More than the rest of the statement needs. */
    private static final int STATEMENT_BYTES = 1024;

    /** A row of the table. */
    record Stored(UUID id, int bytes) {}

    /** Escaping makes the text independent of the connection's character set. Bytes could be sent as hexadecimal. */
    static String encode(String json) {
        return json.chars().allMatch(unit -> unit < 0x80) ? json : StoredJson.toAscii(json.getBytes(UTF_8));
    }

    /** A statement that is too large would make the server close the connection, with the application's transaction. */
    void requireStorable(String encoded) {
        if (Sql.isH2(db) || encoded.length() <= ClaimLimits.SMALL_BYTES) {
            return;
        }
        long escapes = encoded.chars()
                .filter(unit -> unit == '\\' || unit == '"' || unit == '\'')
                .count();
        long needed = encoded.length() + escapes + STATEMENT_BYTES;
        long allowed = db.fetchValue(DSL.field("@@max_allowed_packet", Long.class));
        if (needed > allowed) {
            throw new IllegalArgumentException("Storing the email takes " + needed
                    + " bytes, but the database's max_allowed_packet is " + allowed
                    + ". Make the email smaller, or raise that setting");
        }
    }

    /** Locks them, because an earlier transaction may have stored them, and its last email may be finishing. */
    Optional<Stored> lockShared(UUID key) {
        return db
                .select(CONTENT.ID, CONTENT.PAYLOAD_BYTES)
                .from(CONTENT)
                .where(CONTENT.SHARED_KEY.eq(key))
                .fetch(row -> new Stored(row.value1(), row.value2()))
                .stream()
                .filter(stored -> !Sql.lockAvailable(db, CONTENT.ID, List.of(stored.id()), DSL.noCondition())
                        .isEmpty())
                .findFirst();
    }

    Stored insert(UUID id, @Nullable UUID sharedKey, String encoded) {
        db.insertInto(CONTENT)
                .set(CONTENT.ID, id)
                .set(CONTENT.SHARED_KEY, sharedKey)
                .set(CONTENT.PAYLOAD, encoded)
                .set(CONTENT.PAYLOAD_BYTES, encoded.length())
                .execute();
        return new Stored(id, encoded.length());
    }

    Optional<String> load(UUID id) {
        return db.select(CONTENT.PAYLOAD).from(CONTENT).where(CONTENT.ID.eq(id)).fetchOptional(CONTENT.PAYLOAD);
    }

    /** Deletes those that no email uses, and counts them. It looks only after locking them, because an enqueue may be adding one. */
    int deleteIfUnused(Collection<UUID> ids) {
        List<UUID> unused = new ArrayList<>(Sql.lockAvailable(db, CONTENT.ID, ids, DSL.noCondition()));
        if (!unused.isEmpty()) {
            unused.removeAll(db.fetchValues(
                    DSL.selectDistinct(EMAIL.CONTENT_ID).from(byContent()).where(EMAIL.CONTENT_ID.in(unused))));
            Sql.delete(db, CONTENT.ID, unused);
        }
        return unused.size();
    }

    /**
     * Deletes one portion of the contents that were missed, because their last emails ended at the same time or were withdrawn.
     *
     * @return whether it deleted any, and more are left
     */
    boolean deleteUnused() {
        List<Stored> unused = db.select(CONTENT.ID, CONTENT.PAYLOAD_BYTES)
                .from(CONTENT)
                .whereNotExists(DSL.selectOne().from(byContent()).where(EMAIL.CONTENT_ID.eq(CONTENT.ID)))
                .fetch(Records.mapping(Stored::new));
        List<UUID> portion =
                Portions.first(unused, Stored::bytes).stream().map(Stored::id).toList();
        int deleted =
                Sql.batches(portion).stream().mapToInt(this::deleteIfUnused).sum();
        return deleted > 0 && portion.size() < unused.size();
    }

    /** Splits emails by the size of their contents, which is still known after they have ended. */
    List<List<UUID>> inPortions(List<UUID> emailIds) {
        if (emailIds.isEmpty()) {
            return List.of();
        }
        Map<UUID, Integer> bytes = db.select(EMAIL.ID, EMAIL.PAYLOAD_BYTES)
                .from(Sql.byKey(db, EMAIL))
                .where(EMAIL.ID.in(emailIds))
                .collect(Records.intoMap());
        return Portions.of(emailIds, id -> bytes.getOrDefault(id, 0));
    }

    private Table<?> byContent() {
        return Sql.forceIndex(db, EMAIL, "by_content");
    }
}
