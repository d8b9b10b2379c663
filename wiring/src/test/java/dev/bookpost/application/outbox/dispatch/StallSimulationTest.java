package dev.bookpost.application.outbox.dispatch;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StallSimulationTest extends SimulationFixture {

    private final SimulatedStore store = simulation.store;
    private final List<Boolean> stalled = new ArrayList<>();

    @Test
    void failing_claims_stall_although_another_process_sometimes_has_the_row_locked() {
        List<SimulatedEmail> emails = enqueue(1);
        store.refusesWrites = true;
        for (int second = 10; second < 100; second += 20) {
            simulation.at(ofSeconds(second), () -> store.isLockedByAnother = true);
            simulation.at(ofSeconds(second + 3), () -> store.isLockedByAnother = false);
        }
        simulation.at(ofSeconds(100), () -> store.refusesWrites = false);

        runCheckingAt(55, 65, 72, 105);

        assertThat(stalled).containsExactly(false, true, true, false);
        assertSentBy(emails, ofSeconds(105));
    }

    @Test
    void emails_that_another_process_keeps_locked_are_no_stall_after_an_earlier_failure() {
        enqueue(1);
        store.refusesWrites = true;
        simulation.at(ofSeconds(5), () -> store.isLockedByAnother = true);

        runCheckingAt(65, 120);

        assertThat(stalled).containsExactly(false, false);
    }

    private void runCheckingAt(int... seconds) {
        for (int second : seconds) {
            simulation.at(ofSeconds(second), () -> stalled.add(simulation.isStalled()));
        }
        for (int second = 0; second < 180; second++) {
            simulation.at(ofSeconds(second), simulation::poll);
        }
        simulation.enqueueAt(Duration.ofMinutes(3)); // keeps the simulation running
        simulation.run(Duration.ofMinutes(3));
    }
}
