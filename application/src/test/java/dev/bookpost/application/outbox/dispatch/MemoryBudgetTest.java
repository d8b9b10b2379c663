package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.store.ClaimLimits;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private static final long MIB = 1024 * 1024;

    private final MemoryBudget budget = new MemoryBudget(154 * MIB);

    private ClaimReservations claim() {
        return new ClaimReservations(budget, Set.of());
    }

    @Test
    void the_largest_email_is_admitted_alone_until_it_is_released() {
        UUID id = UUID.randomUUID();
        long reserved;
        try (ClaimReservations first = claim()) {
            assertThat(first.admit(id, 20 * MIB)).isEqualTo(ClaimLimits.Admission.LOAD);
            assertThat(first.admit(id, 20 * MIB))
                    .as("in a repeated transaction")
                    .isEqualTo(ClaimLimits.Admission.LOAD);
            assertThat(first.admit(UUID.randomUUID(), MIB)).isEqualTo(ClaimLimits.Admission.LATER);
            reserved = first.handOver(id);
        }
        assertThat(claim().maxBytes()).isEqualTo(MemoryBudget.MEDIUM_BYTES);
        assertThat(claim().admit(UUID.randomUUID(), 40_000)).as("an HTML email").isEqualTo(ClaimLimits.Admission.LOAD);

        budget.release(reserved);

        assertThat(claim().maxBytes()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void a_claim_that_leases_nothing_keeps_nothing() {
        try (ClaimReservations failed = claim()) {
            failed.admit(UUID.randomUUID(), 20 * MIB);
            assertThat(budget.maxBytes()).isEqualTo(MemoryBudget.MEDIUM_BYTES);
        }
        assertThat(budget.maxBytes()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void an_email_beyond_the_limit_is_never_loaded() {
        assertThat(claim().admit(UUID.randomUUID(), 28 * MIB + 1)).isEqualTo(ClaimLimits.Admission.TOO_LARGE);
        assertThat(budget.maxBytes()).isEqualTo(Integer.MAX_VALUE);
    }
}
