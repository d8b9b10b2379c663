package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.store.OutboxStore;

/** Builds an outbox on a store that the test has opened, and may have wrapped. */
public final class TestOutboxes {

    private TestOutboxes() {}

    /** The store's tables must exist, because the builder's schema and migration options do not apply. */
    public static MailOutboxBuilder builderFor(OutboxStore store) {
        return new MailOutboxBuilder(store);
    }
}
