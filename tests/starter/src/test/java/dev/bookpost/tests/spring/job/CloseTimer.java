package dev.bookpost.tests.spring.job;

import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/** Prints how long the job takes to stop its outbox, and to exit, which includes closing its connection pool. */
public final class CloseTimer implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {
    private volatile long closingSince;

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        closingSince = System.nanoTime();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> print("the job has ended")));
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
        print("the outbox has stopped");
    }

    @Override
    public boolean isRunning() {
        return true;
    }

    /** It stops right after the outbox. */
    @Override
    public int getPhase() {
        return -1;
    }

    private void print(String step) {
        System.out.println("Closing: " + step + " after " + (System.nanoTime() - closingSince) / 1_000_000 + " ms");
    }
}
