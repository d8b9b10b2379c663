package dev.bookpost.spring;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.JobExit;
import dev.bookpost.outbox.MailServerSource;
import dev.bookpost.spring.internal.config.Switch;
import dev.bookpost.spring.internal.sender.BeanUsage;
import dev.bookpost.spring.internal.sender.MailServerSetup;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/** Starts sending once all beans exist, and stops after the web server but before the data source closes. */
@NullMarked
final class OutboxLifecycle implements SmartLifecycle, ApplicationListener<ApplicationStartedEvent> {

    private static final String POOL_LIFECYCLE = "org.springframework.boot.jdbc.HikariCheckpointRestoreLifecycle";

    private static final List<String> WEB_CONTEXTS = List.of(
            "org.springframework.web.context.WebApplicationContext",
            "org.springframework.boot.web.reactive.context.ReactiveWebApplicationContext",
            "org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext");

    private final JdbcMailOutbox outbox;
    private final Duration shutdownWait;
    private final boolean mustSend;
    private final boolean dispatches;

    private final ConfigurableApplicationContext context;
    /** A {@link MailServerSource} is the application's code, which may not work until the application has started. */
    private volatile boolean awaitsApplication;

    /** Also a process that does not send must be stopped, so that its listeners get their events while their beans exist. */
    private volatile boolean isStarted;

    OutboxLifecycle(
            JdbcMailOutbox outbox, Duration shutdownWait, boolean mustSend, ConfigurableApplicationContext context) {
        this.context = context;
        dispatches = Switch.DISPATCH.isOn(context.getEnvironment());
        // Only a SpringApplication registers this bean, and publishes the event.
        awaitsApplication =
                context.containsLocalBean("springApplicationArguments") && MailServerSetup.hasSource(context);
        this.mustSend = mustSend;
        this.outbox = outbox;
        this.shutdownWait = shutdownWait;
    }

    /** This comes before the application's runners, which may wait for an email to be sent. */
    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
        if (awaitsApplication && context.equals(event.getApplicationContext())) {
            awaitsApplication = false;
            start();
        }
    }

    @Override
    public void start() {
        isStarted = true;
        if (!dispatches || awaitsApplication) {
            return;
        }
        try {
            outbox.start();
        } catch (IllegalStateException e) {
            if (mustSend) {
                throw e;
            }
            LoggerFactory.getLogger(OutboxLifecycle.class)
                    .warn("Emails are queued, but this process sends none. {}", e.getMessage());
        }
    }

    @Override
    public void stop() {
        isStarted = false;
        if (!outbox.isRunning()) {
            JobExit.awaitListeners(outbox, shutdownWait);
        } else if (isJobWithDefaultWait()) {
            JobExit.drain(outbox, shutdownWait);
        } else {
            outbox.drain(shutdownWait);
        }
        outbox.close();
    }

    /** A web application can be stopped without a signal, as in a redeployment, and its next start sends the rest. */
    private boolean isJobWithDefaultWait() {
        boolean isWeb = WEB_CONTEXTS.stream()
                .anyMatch(name -> ClassUtils.isPresent(name, context.getClassLoader())
                        && ClassUtils.resolveClassName(name, context.getClassLoader())
                                .isInstance(context));
        return !isWeb
                && !Binder.get(context.getEnvironment())
                        .bind("bookpost.outbox.shutdown-wait", Duration.class)
                        .isBound();
    }

    @Override
    public boolean isRunning() {
        return outbox.isRunning() || (isStarted && !dispatches);
    }

    /**
     * Around a checkpoint, Spring Boot suspends and resumes the pool in phase 0, and sending needs it on both sides. Otherwise this stays
     * in that phase, so that it also sends what the application's own lifecycle beans enqueue when they stop.
     */
    @Override
    public int getPhase() {
        return new BeanUsage(context.getBeanFactory()).hasBeanOf(POOL_LIFECYCLE) ? 1 : 0;
    }
}
