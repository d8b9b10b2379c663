package dev.bookpost.tests.store;

import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.util.UUID;

/** What an operator does, for a test that has a store and no outbox. */
public final class StoreActions {

    private static final String OPERATOR = "application@localhost.localdomain";

    private StoreActions() {}

    /** Stops or resumes claims. */
    public static void setPaused(OutboxStore store, boolean paused) {
        store.manage(repository -> {
            repository.setPaused(paused, OPERATOR);
            return paused;
        });
    }

    /** Returns whether the dead email was made due again. */
    public static boolean requeue(OutboxStore store, UUID id) {
        return store.manage(repository -> RequeueRule.requeue(repository, id, false, OPERATOR)) == ActionResult.DONE;
    }

    /** Returns whether the address was suppressed. */
    public static boolean liftSuppression(OutboxStore store, EmailAddress address) {
        return store.manage(repository -> repository.suppressions().liftOne(address.value()));
    }
}
