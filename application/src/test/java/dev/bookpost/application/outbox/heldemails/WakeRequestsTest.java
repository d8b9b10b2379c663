package dev.bookpost.application.outbox.heldemails;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WakeRequestsTest {
    private static final int URGENT = HeldEmails.partyOf("shop@example.com", false);
    private static final int BULK = HeldEmails.partyOf("shop@example.com", true);

    private final WakeRequests requests = new WakeRequests();

    @Test
    void bulk_emails_stay_last_when_a_party_fails_again_after_a_start() {
        requests.remove(URGENT);

        List<Parties> taken = requests.take();

        assertThat(taken).noneMatch(parties -> parties.contains(URGENT));
        assertThat(taken).anyMatch(parties -> parties.contains(URGENT - 1));
        assertThat(taken).anyMatch(parties -> parties.contains(URGENT + 1));
        assertThat(taken).filteredOn(parties -> parties.contains(BULK)).containsExactly(taken.getLast());
        assertThat(taken.getLast().isBulk()).isTrue();
    }

    @Test
    void waking_pauses_after_five_rounds_until_the_next_request() {
        List<Parties> unfinished = List.of();
        for (int round = 1; round <= 5; round++) {
            assertThat(requests.hasMore()).isTrue();
            unfinished = requests.take();
            requests.carryOver(unfinished);
        }
        assertThat(requests.hasMore()).isFalse();
        assertThat(requests.take()).isEmpty();

        requests.add(Parties.only(URGENT));

        assertThat(requests.take()).containsAll(unfinished).contains(Parties.only(URGENT));
    }
}
