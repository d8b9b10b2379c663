package dev.bookpost.tests.bounces;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.KnownEmail;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.tests.operations.ErasureContract;
import dev.bookpost.tests.outbox.OutboxContract;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When an address is suppressed, on every database. */
public abstract class SuppressionContract extends ErasureContract {

    @Test
    void a_hard_bounce_is_recorded_once_and_suppresses_the_address() {
        UUID id = commit(welcome(ANN));
        outbox.sendDue();
        TrackingCode code = new TrackingCode(id, gateway.given().getFirst().trackingId());
        BounceRepository bounces = database.store.bounces();
        EmailAddress ann = new EmailAddress(ANN);

        assertThat(bounces.find(List.of(id, UUID.randomUUID())).values())
                .containsExactly(new KnownEmail(code, ann, false, Set.of()));
        assertThat(bounces.add(List.of(new NewBounce(id, BounceType.HARD, "5.1.1", BounceDetails.NONE, true))))
                .hasSize(1);
        assertThat(bounces.add(List.of(new NewBounce(id, BounceType.HARD, "5.1.1", BounceDetails.NONE, true))))
                .isEmpty();
        assertThat(bounces.add(List.of(new NewBounce(id, BounceType.SOFT, null, BounceDetails.NONE, true))))
                .hasSize(1);

        assertThat(bounces.find(List.of(id)).get(id).recorded()).containsOnly(BounceType.HARD, BounceType.SOFT);
        assertThat(bounces.count(BounceType.HARD)).isEqualTo(1);
        assertThat(status(id).bounce().status()).isEqualTo("5.1.1");
        UUID next = commit(welcome(ANN));
        outbox.sendDue();
        assertThat(status(next).reason()).isEqualTo(Reason.SUPPRESSED);
    }

    @Test
    void an_address_that_was_only_refused_is_tried_again_and_acceptance_lifts_its_suppression() {
        dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");
        dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Still unknown");
        assertThat(outbox.suppressions(null, 10).items()).hasSize(1);

        commit(welcome(ANN));

        assertThat(outbox.sendDue()).isOne();
        assertThat(outbox.suppressions(null, 10).items()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bounce", "provider's list"})
    void stronger_evidence_suppresses_an_address_whatever_was_refused_before_or_after(String evidence) {
        UUID first = dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");
        if (evidence.equals("bounce")) {
            database.store
                    .bounces()
                    .add(List.of(new NewBounce(first, BounceType.HARD, "5.1.1", BounceDetails.NONE, true)));
        } else {
            dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, new Reply(422, "Inactive recipient"));
        }
        dead(welcome(ANN), Reason.NO_SUCH_ADDRESS, "550 5.1.1 Unknown");
        UUID inFlight = commit(welcome(ANN));
        end(inFlight, OutboxContract.ended(MailState.SENT, null), new Reply(250, "OK"));

        UUID asked = commit(welcome(ANN));

        assertThat(outbox.sendDue()).isZero();
        assertThat(status(asked).reason()).isEqualTo(Reason.SUPPRESSED);
    }
}
