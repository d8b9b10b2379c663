package dev.bookpost.tests.store;

import dev.bookpost.domain.outbox.MailState;
import javax.sql.DataSource;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Fills the outbox on MySQL or MariaDB with emails that no claim should take. */
@NullMarked
public final class IdleEmails {

    private static final int BATCH = 1_000;

    private IdleEmails() {}

    /** Pending emails are scheduled for next year, and the others ended just now. The count is in whole thousands. */
    public static void insert(DataSource database, String state, int count) {
        String time =
                state.equals("PENDING") ? "(unix_timestamp() + 365 * 86400) * 1000000" : "unix_timestamp() * 1000000";
        String group = state.equals("PENDING") ? "null" : "concat('group ', n % 10)";
        String reason = state.equals("DEAD") ? "'ATTEMPTS'" : "null";
        for (int start = 0; start < count; start += BATCH) {
            DSL.using(database, SQLDialect.MYSQL).execute("""
                    insert into bookpost_email (id, kind, version, reference, group_key, recipient, bulk, payload,
                        payload_bytes, tracking_id, enqueued_at, due_at, next_attempt_at, state, reason, log)
                    with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < %1$d)
                    select concat('00000000-0000-7000-800%5$d-', lpad(%6$d + n, 12, '0')), 'idle', 1, uuid(), %4$s,
                        'idle@mail.example', n %% 2, '{}', 2, uuid(), 0, %2$s, %2$s, '%3$s', %7$s, '[]'
                    from numbers""".formatted(
                            BATCH, time, state, group, MailState.valueOf(state).ordinal(), start, reason));
        }
    }
}
