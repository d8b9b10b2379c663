package dev.bookpost.tests;

import java.util.Arrays;
import java.util.Locale;
import org.jooq.DSLContext;

/** Enqueues difficult emails beside those of the bookings. Each has its own recipient, whose domain names its kind. */
final class ChaosEmails {

    /** What is difficult about an email. */
    enum Kind {
        ORDINARY,
        /** One wave of these exceeds the memory budget of a process. */
        LARGE,
        /** More than an eighth of a process's heap. */
        OVERSIZED,
        WITHOUT_HISTORY,
        UNDELETABLE,
        /** Throttled more often than an email may fail. */
        THROTTLED,
        THROTTLED_AT_RCPT,
        /** Draws a rate limit in unknown words, once. */
        UNKNOWN_REPLY,
        /** Its first acceptance comes after the deadline, so it is repeated. */
        ANSWERED_TOO_LATE,
        ALWAYS_REFUSED,
        INVALID_CONTENT,
        NO_SUCH_USER;

        String domain() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".example";
        }

        static Kind of(String recipient) {
            return Arrays.stream(values())
                    .filter(kind -> recipient.endsWith("@" + kind.domain()))
                    .findFirst()
                    .orElse(ORDINARY);
        }
    }

    private final DSLContext db;
    private int enqueued;

    ChaosEmails(DSLContext db) {
        this.db = db;
        db.execute("create function refuse() returns trigger language plpgsql as 'begin raise check_violation; end'");
        refuse("insert on email_history", "new", Kind.WITHOUT_HISTORY);
        refuse("delete on email_outbox", "old", Kind.UNDELETABLE);
    }

    private void refuse(String event, String row, Kind kind) {
        db.execute("create trigger refuse before " + event + " for each row when (" + row + ".recipient like '%@"
                + kind.domain() + "') execute function refuse()");
    }

    /** Enqueues every kind in one transaction. */
    void enqueueWave() {
        db.transaction(transaction -> {
            for (int i = 0; i < 10; i++) {
                enqueue(transaction.dsl(), Kind.LARGE);
                enqueue(transaction.dsl(), Kind.UNKNOWN_REPLY);
            }
            for (Kind kind : Kind.values()) {
                enqueue(transaction.dsl(), kind);
            }
        });
    }

    /** Some emails are only given up once another is accepted, which shows that the servers are not at fault. */
    void enqueueOrdinary() {
        enqueue(db, Kind.ORDINARY);
    }

    /** Returns how many due emails are neither finished nor dead, with or without those of {@link #enqueueOrdinary}. */
    int unfinished(boolean includingOrdinary) {
        return db.fetchSingle(
                        "select count(*) from email_outbox where not dead and due_at < now() and (? or recipient not like ?)",
                        includingOrdinary,
                        "%@" + Kind.ORDINARY.domain())
                .get(0, int.class);
    }

    /** Skips the validation of {@code outbox_enqueue}, which would reject an oversized email. */
    private void enqueue(DSLContext transaction, Kind kind) {
        int kibibytes = switch (kind) {
            case LARGE -> 900;
            case OVERSIZED -> 33 * 1024;
            default -> 1;
        };
        enqueued++;
        transaction.fetch("""
                select outbox_insert(?, jsonb_build_object('message', jsonb_build_object(
                    'subject', 'Chaos', 'text', repeat(repeat('x', 63) || chr(10), 16 * ?))),
                    'chaos', null, null, null, null, null, false)""", enqueued + "@" + kind.domain(), kibibytes);
    }
}
