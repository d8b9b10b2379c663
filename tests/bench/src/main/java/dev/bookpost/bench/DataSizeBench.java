package dev.bookpost.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Compares response times with ten times the members and bookings. Every day is equally busy, so the history is ten
 * times as long, and so is that of the member who reads the pages. Both keep 30 days of email history.
 */
@NullMarked
final class DataSizeBench {

    private static final int OPERATOR = 0;
    private static final int REGULAR = 1;
    private static final String ADD_BOOKINGS = """
            insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, status,
                                 request, revision, status_fixed_at, created_at)
            select gen_random_uuid(), resource.id, 1,
                   md5('member' || case when i % 500 = 0 then 1 else 2 + i % (? - 1) end)::uuid, '',
                   at, at + interval '50 min', at + interval '50 min', 'CONFIRMED', 0, 0, at, at
            from generate_series(0, ? - 1) i
            join resource on position = 1 + i % 20,
            lateral (select date_trunc('day', now()) + interval '14 days' - i / 20 * interval '2 h' as at) start
            order by at""";

    private static final String ADD_EMAIL_HISTORY = """
            insert into email_history (id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
                                       finished_at, attempt_count, uncertain, state, log)
            select gen_random_uuid(), row_number() over (order by at), 'booking-confirmed', booking.id, booking.id,
                   email, 'en', at, at, at, 0, false, 'SENT', '[]'
            from booking join member on member.id = member_id, lateral (select starts_at - interval '14 days' as at) sent
            where at > now() - interval '30 days'""";

    private record Call(int member, String path) {}

    private record Site(int port, UUID room) {}

    private static final List<Call> CALLS = List.of(
            new Call(REGULAR, "/"),
            new Call(REGULAR, "/resources/ID"),
            new Call(REGULAR, "/bookings"),
            new Call(REGULAR, "/account"),
            new Call(REGULAR, "/api/bookings"),
            new Call(REGULAR, "/api/resources/ID/slots"),
            new Call(OPERATOR, "/studio/day"),
            new Call(OPERATOR, "/studio/week"),
            new Call(OPERATOR, "/studio/members"),
            new Call(OPERATOR, "/console"),
            new Call(OPERATOR, "/api/bookings?resourceId=ID"),
            new Call(OPERATOR, "/api/bookings?status=PENDING"),
            new Call(OPERATOR, "/api/members"),
            new Call(OPERATOR, "/api/members?query=1234"));

    private DataSizeBench() {}

    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Installation small = new Installation(run);
                Installation large = new Installation(run)) {
            List<Site> sites = List.of(fill(run, small, 1), fill(run, large, 10));
            run.progress("response time: large database / small database");
            for (Call call : CALLS) {
                List<Double> ratios = new ArrayList<>();
                for (int round = 0; round <= run.rounds(); round++) {
                    ratios.add(compare(sites, call, run.size(40)));
                }
                run.report("GET " + call.path(), ratios.subList(1, ratios.size()));
            }
        }
    }

    private static Site fill(BenchRun run, Installation site, int factor) throws IOException {
        int members = factor * run.size(2_000);
        run.progress("adding %,d members and %,d bookings".formatted(members, 50 * members));
        site.addMembers(members);
        List<UUID> rooms = Stream.generate(() -> site.addResource(1)).limit(20).toList();
        site.sql.execute(ADD_BOOKINGS, members, 50 * members);
        site.sql.execute(ADD_EMAIL_HISTORY);
        site.sql.execute("vacuum analyze");
        return new Site(site.serve(), rooms.getFirst());
    }

    /** Alternates between the two, so that both are equally warm and see the same noise. */
    private static double compare(List<Site> sites, Call call, int requests)
            throws ExecutionException, InterruptedException {
        List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < requests; i++) {
            ratios.add(time(sites.getLast(), call) / time(sites.getFirst(), call));
        }
        return BenchRun.median(ratios);
    }

    private static double time(Site site, Call call) throws ExecutionException, InterruptedException {
        String request = "GET " + call.path().replace("ID", site.room().toString());
        return new Load(site.port(), 1, 0, (http, i) -> http.send(call.member(), request, ""))
                .await(200)
                .medianMillis(200);
    }
}
