package dev.bookpost.tests;

import dev.bookpost.tests.Client.Answer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jooq.DSLContext;

/** They sign up and book all the time, and remember what they were promised. */
final class Visitors {

    private final ChaosServices services;
    private final String resource;
    private final Queue<UUID> booked = new ConcurrentLinkedQueue<>();
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
    private volatile boolean leaving;

    Visitors(ChaosServices services, DSLContext db) {
        this.services = services;
        resource = db.fetchValue("select id from resource limit 1").toString();
        thread.start();
    }

    private void run() {
        for (int visitor = 0; !leaving; visitor++) {
            try {
                visit(services.client(visitor % 2, null), "visitor" + visitor + "@mail.example");
            } catch (RuntimeException | AssertionError e) {
                LockSupport.parkNanos(20_000_000); // leaves the CPU to the service that is restarting
            }
        }
    }

    private void visit(Client nobody, String email) {
        nobody.post("/api/members", Program.signUpAs(email)).expect(201);
        String signIn = "{'email': '%s', 'password': 'long enough'}".formatted(email);
        Client member = new Client(nobody.url(), nobody.post("/api/sessions", signIn).expect(201).text("token"));
        Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(3));
        for (int hour = 0; hour < 5 && !leaving; hour++) {
            Instant at = start.plus(Duration.ofHours(hour));
            Answer answer = member.post("/api/bookings", "{'resourceId': '%s', 'start': '%s', 'end': '%s'}"
                    .formatted(resource, at, at.plus(Duration.ofMinutes(50)))).expect(201);
            booked.add(UUID.fromString(answer.text("id")));
        }
    }

    Queue<UUID> booked() {
        return booked;
    }

    void leave() throws InterruptedException {
        leaving = true;
        thread.join();
    }
}
