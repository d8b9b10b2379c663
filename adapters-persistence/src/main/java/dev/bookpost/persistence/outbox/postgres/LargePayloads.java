package dev.bookpost.persistence.outbox.postgres;

import static dev.bookpost.persistence.generated.tables.EmailOutbox.EMAIL_OUTBOX;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import dev.bookpost.persistence.outbox.sql.StoredJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** Loads the contents that a claim's query left out because of their size. */
@NullMarked
final class LargePayloads {

    private static final SqlTemplate LOAD = new SqlTemplate(SqlTemplate.SQL
            .select(EMAIL_OUTBOX.ID, SharedContents.PAYLOAD)
            .from(EMAIL_OUTBOX)
            .where(ClaimQueries.IS_IN_BATCH));

    /** From this size on, the memory that {@link StoredJson#toAscii} saves is worth its time. */
    private static final int COMPACT_FROM_BYTES = 1024 * 1024;

    private LargePayloads() {}

    /** Returns the emails that the limits admit, in the same order and with their contents. */
    static List<Mail> load(DSLContext db, List<ClaimCursor.Found> found, ClaimLimits limits) {
        List<Mail> admitted = new ArrayList<>();
        List<UUID> toLoad = new ArrayList<>();
        for (ClaimCursor.Found email : found) {
            if (email.bytes() > ClaimLimits.SMALL_BYTES) {
                ClaimLimits.Admission admission = limits.admit(email.mail().id(), email.bytes());
                if (admission == ClaimLimits.Admission.LATER) {
                    continue;
                }
                if (admission == ClaimLimits.Admission.LOAD) {
                    toLoad.add(email.mail().id());
                }
            }
            admitted.add(email.mail());
        }
        if (!toLoad.isEmpty()) {
            Map<UUID, byte[]> payloads = read(db, toLoad);
            admitted.replaceAll(mail -> {
                byte[] json = payloads.remove(mail.id());
                return json == null ? mail : mail.withContents(decode(json));
            });
        }
        return admitted;
    }

    private static Map<UUID, byte[]> read(DSLContext db, List<UUID> ids) {
        Map<UUID, byte[]> payloads = new HashMap<>();
        LOAD.on(db)
                .bind(ClaimQueries.IDS, ids.toArray(UUID[]::new))
                .fetch(row -> Map.entry(row.get(EMAIL_OUTBOX.ID), row.getUtf8(SharedContents.PAYLOAD)))
                .forEach(entry -> payloads.put(entry.getKey(), entry.getValue()));
        return payloads;
    }

    private static String decode(byte[] json) {
        return json.length < COMPACT_FROM_BYTES ? new String(json, UTF_8) : StoredJson.toAscii(json);
    }
}
