package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jooq.DSLContext;
import org.junit.jupiter.api.Test;

/** Every transaction locks resources by id, and only then members. A closure of the whole studio is no exception. */
class ClosureLockOrderTest extends StudioFixture {

    private static final int HOUR = 200 * 24 + 12;

    private final Person member = STUDIO.member("Late");

    private void addRoomWithLateCancellation(String id) {
        STUDIO.db.execute("update resource set id = ?::uuid where id = ?", id, STUDIO.resource("'horizonDays': 365"));
        String booking = book(member, UUID.fromString(id), HOUR);
        act(member, booking, "cancel").expect(200);
        STUDIO.db.execute("update booking set cancelled_late = true where id = ?::uuid", booking);
    }

    @Test
    void a_studio_closure_holds_no_later_lock_while_it_waits_for_a_resource() {
        String last = "ffffffff-0000-4000-8000-000000000000";
        String first = "00000000-0000-4000-8000-000000000000";
        addRoomWithLateCancellation(last);
        addRoomWithLateCancellation(first);
        String closed = "{'closures': [{'from': '2027-09-17', 'to': '2027-09-17'}]}";
        CompletableFuture<Void> begin = new CompletableFuture<>();
        CompletableFuture<?> closing = begin.thenRunAsync(
                () -> OWNER.send("PATCH", "/api/studio", closed).expect(200));

        int unlocked = STUDIO.db.transactionResult(transaction -> {
            DSLContext db = transaction.dsl();
            db.fetch("select 1 from resource where id = ?::uuid for no key update", first);
            begin.complete(null);
            Eventually.until(() -> !db.fetch(
                            "select 1 from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))")
                    .isEmpty());
            return db.fetch(
                            "select 1 from resource r, member m where r.id = ?::uuid and m.id = ? for update skip locked",
                            last,
                            member.member().id())
                    .size();
        });
        closing.join();
        OWNER.send("PATCH", "/api/studio", "{'closures': []}").expect(200);

        assertThat(unlocked).isOne();
        assertThat(bookings(member, "waived")).containsExactly("true", "true");
    }
}
