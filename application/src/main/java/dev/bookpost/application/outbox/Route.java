package dev.bookpost.application.outbox;

import org.jspecify.annotations.NullMarked;

/** A provider as a claim sees it. */
@NullMarked
interface Route {
    /** Whether the provider can take an email now. */
    enum Availability {
        READY,
        /** It works, but has enough emails for the moment. */
        BUSY,
        /** It failed, and the next email would find out whether it works again. */
        PROBE,
        /** Like {@link #PROBE}, but it failed by not replying. Another such failure would cost the email an attempt. */
        PROBE_MAY_COUNT,
        /** It failed, and it is too early to try again. */
        FAILING
    }

    String name();

    Availability availability();
}
