package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.persistence.outbox.sql.KeyRanges;
import dev.bookpost.tests.store.StoreFixture;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What erasing an address does on every database. */
public abstract class ErasureContract extends StoreFixture {

    private static final String BOB = "bob@mail.example";

    @Test
    void erasure_removes_a_key_that_has_outlived_its_email() {
        UUID deleted = commit(welcome(ANN).dedupKey("welcome:" + ANN));
        database.store.call(tx -> tx.deleteWithoutHistory(deleted));

        outbox.erase(ANN);

        assertThat(commit(welcome(ANN).dedupKey("welcome:" + ANN))).isNotEqualTo(deleted);
    }

    @Test
    void erasure_removes_an_address_from_everything_but_leaves_similar_ones() {
        UUID sent = commit(welcome(ANN).kind("for Ann@mail.example").dedupKey("neutral"));
        UUID named = commit(welcome(ANN).dedupKey("welcome:" + ANN));
        UUID similar = commit(welcome("mary.ann@mail.example").reference("mary.ann@mail.example"));
        outbox.sendDue();
        database.store.bounces().add(List.of(new NewBounce(sent, BounceType.HARD, null, BounceDetails.NONE, true)));
        UUID about = dead(
                welcome("staff@shop.example").reference("signup:" + ANN).group(ANN),
                Reason.REFUSED,
                "not for <ANN@mail.example>");
        UUID queued = commit(welcome(ANN).dedupKey("queued"));

        outbox.erase(ANN);

        assertThat(outbox.status(queued)).isEmpty();
        assertThat(Stream.of(sent, named, about).map(id -> status(id).toString()))
                .allSatisfy(text -> assertThat(text).doesNotContainIgnoringCase(ANN));
        assertThat(status(sent).bounce()).isNull();
        assertThat(status(about).log().getLast().text()).isEqualTo("not for <erased>");
        assertThat(outbox.findByReference("signup:" + ANN)).isEmpty();
        assertThat(status(similar).referenceText()).isEqualTo("mary.ann@mail.example");
        assertThat(outbox.liftSuppression(ANN)).isFalse();
        assertThat(commit(welcome(ANN).dedupKey("neutral"))).isEqualTo(sent);
        assertThat(commit(welcome(ANN).dedupKey("welcome:" + ANN))).isNotEqualTo(named);
        assertThat(commit(welcome(ANN).dedupKey("queued"))).isNotEqualTo(queued);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_repeat_after_an_erasure_sends_no_copy_again(boolean erasesBoth) {
        UUID id = commit(welcome(ANN).cc(BOB).dedupKey("once"));
        assertThat(outbox.sendDue()).isEqualTo(2);
        outbox.erase(BOB);
        if (erasesBoth) {
            outbox.erase(ANN);
        }

        assertThat(commit(welcome(ANN).cc(BOB).dedupKey("once"))).isEqualTo(id);

        assertThat(outbox.sendDue()).isZero();
        assertThat(database.contents()).isZero();
    }

    /** The longer address comes last, so the first range must be judged by what a later one holds. */
    @Test
    void erasure_reaches_every_range_of_a_large_history() {
        UUID own = commit(welcome(ANN).dedupKey("a:" + ANN));
        UUID similar = commit(welcome(BOB).reference("mary.ann@mail.example"));
        outbox.sendDue();
        database.addHistory(
                2 * KeyRanges.ROWS + 1, "case when mod(n, 100) = 0 then '" + ANN + "' else '" + BOB + "' end");
        UUID about = commit(welcome("mary.ann@mail.example"));
        UUID last = commit(welcome(BOB).reference("signup:" + ANN));

        outbox.erase(ANN);

        assertThat(database.emailsTo(ANN)).isZero();
        assertThat(database.emailsTo("")).isEqualTo(2 * KeyRanges.ROWS / 100 + 2);
        assertThat(status(last).referenceText()).isEqualTo("erased");
        assertThat(status(similar).referenceText()).isEqualTo(status(about).recipient());
        assertThat(commit(welcome(ANN).dedupKey("a:" + ANN))).isNotEqualTo(own);
    }
}
