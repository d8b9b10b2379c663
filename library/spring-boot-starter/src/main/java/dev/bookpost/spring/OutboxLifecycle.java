package dev.bookpost.spring;

import dev.bookpost.outbox.PostgresMailOutbox;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.SmartLifecycle;

/** Starts sending once all beans exist, and stops after the web server but before the data source closes. */
@NullMarked
final class OutboxLifecycle implements SmartLifecycle {

    private final PostgresMailOutbox outbox;

    OutboxLifecycle(PostgresMailOutbox outbox) {
        this.outbox = outbox;
    }

    @Override
    public void start() {
        outbox.start();
    }

    @Override
    public void stop() {
        outbox.close();
    }

    @Override
    public boolean isRunning() {
        return outbox.isRunning();
    }

    @Override
    public int getPhase() {
        return 0;
    }
}
