package dev.bookpost.bench;

import dev.bookpost.bench.StudioRush.Rate;
import dev.bookpost.bench.StudioRush.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/**
 * One opening in which the classes fill up. Each connection books for two members, who join the waitlist if they are refused. After that,
 * one member in ten cancels, and one in twenty may move.
 */
@NullMarked
final class Opening {

    static final int SEATS = 6;

    /** How many members fill the following week's classes, or wait for them. */
    static final int BYSTANDERS = SEATS + 300;

    private final List<Session> sessions;
    private final List<Integer> members;
    private final boolean withMoves;
    private final AtomicInteger answered = new AtomicInteger();
    private final AtomicInteger unavailable = new AtomicInteger();

    /** Takes the members' numbers from zero, in the order in which they arrive. */
    Opening(List<Session> sessions, List<Integer> members, boolean withMoves) {
        this.sessions = sessions;
        this.members = members;
        this.withMoves = withMoves;
    }

    /** Fills each class a week later with members after this number, and spreads the other bystanders over their waitlists. */
    static void addBystanders(DSLContext sql, List<Session> sessions, int lastMember) {
        for (int i = 0; i < sessions.size(); i++) {
            Session later = sessions.get(i).weeksLater(1);
            sql.execute(
                    """
                    insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at,
                                         status, request, revision, status_fixed_at, created_at)
                    select gen_random_uuid(), ?, unit, md5('member' || ? + unit)::uuid, '', start, start + interval '50 minutes',
                           start + interval '1 hour', 'CONFIRMED', 0, 0, now(), now()
                    from generate_series(1, ?) unit, cast(? as timestamptz) start""", later.resourceId(), lastMember, SEATS, later.start().toString());
            sql.execute(
                    """
                    insert into waitlist_entry (id, resource_id, member_id, starts_at, ends_at)
                    select gen_random_uuid(), ?, md5('member' || i)::uuid, start, start + interval '50 minutes'
                    from generate_series(?, ?, ?) i, cast(? as timestamptz) start""",
                    later.resourceId(),
                    lastMember + SEATS + 1 + i,
                    lastMember + BYSTANDERS,
                    sessions.size(),
                    later.start().toString());
        }
    }

    /** Counts every answer but 503 towards the rate. */
    Rate run(List<Integer> ports) throws ExecutionException, InterruptedException {
        Load load = new Load(ports, members.size() / 2, 1, 0, this::visit).await(200);
        return new Rate(answered.get() / load.seconds(), unavailable.get());
    }

    private int visit(HttpConnection http, int connection) throws IOException {
        int first = members.get(2 * connection);
        boolean isBooked = bookOrWait(http, first);
        String booking = "POST /api/" + http.location();
        bookOrWait(http, members.get(2 * connection + 1));
        if (isBooked && connection % 5 == 0) {
            count(http.send(first + 1, booking + "/cancel", "{}"), 200);
        } else if (isBooked && withMoves && connection % 10 == 1) {
            count(
                    http.send(
                            first + 1,
                            booking + "/reschedule",
                            "{" + sessionOf(first).weeksLater(2).times() + "}"),
                    200);
        }
        return 200;
    }

    /** Joining is refused if a seat has become free again. */
    private boolean bookOrWait(HttpConnection http, int member) throws IOException {
        Session session = sessionOf(member);
        String json = "{\"resourceId\": \"%s\", %s}".formatted(session.resourceId(), session.times());
        int status = count(http.send(member + 1, "POST /api/bookings", json), 201, 409);
        if (status == 409) {
            count(http.send(member + 1, "POST /api/waitlist", json), 201, 409);
        }
        return status == 201;
    }

    private Session sessionOf(int member) {
        return sessions.get(member % sessions.size());
    }

    private int count(int status, Integer... expected) {
        BenchRun.check(status == 503 || List.of(expected).contains(status), "Unexpected HTTP status " + status);
        (status == 503 ? unavailable : answered).incrementAndGet();
        return status;
    }
}
