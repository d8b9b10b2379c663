package dev.bookpost.tests.junit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * With {@code -Dtest.delays=SEED} or {@code -Dtest.delays=random}, delays some statements, commits and mail servers' replies. That exposes
 * a test, or code, that relies on which thread is quicker. Each delay is in the test's log, and a failure names its seed.
 */
public final class Delays implements BeforeEachCallback, AfterEachCallback {

    private static final String PROPERTY = "test.delays";
    private static final Long SEED = parseSeed(System.getProperty(PROPERTY));

    /** Some tests replace {@code System.out}, and compare what a command has printed. */
    private static final PrintStream LOG = System.out;

    /** It is null between tests, so the setup of a class is not delayed. */
    private static volatile DelayPlan plan;

    static {
        if (SEED != null) {
            DelayingDriver.wrapRegisteredDrivers();
            ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new SubEthaReplies());
        }
    }

    static Long parseSeed(String value) {
        if (value == null) {
            return null;
        } else if (value.equals("random")) {
            return ThreadLocalRandom.current().nextLong(1_000_000_000);
        } else if (value.matches("\\d{1,18}")) {
            return Long.valueOf(value);
        }
        throw new IllegalArgumentException("-D" + PROPERTY + " must be a seed, such as 7, or the word random");
    }

    /** Waits now and then, if delays are on. The step's name should be the same in every run, so leave out ids and ports. */
    public static void at(String step) {
        DelayPlan current = plan;
        Duration delay = current == null ? Duration.ZERO : current.next(step);
        if (delay.isPositive()) {
            LOG.printf(
                    "Delay of %d ms (seed %d) on %s: %s%n",
                    delay.toMillis(), SEED, Thread.currentThread().getName(), step);
            try {
                Thread.sleep(delay); // This is the delay itself. It waits for nothing.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (SEED != null) {
            plan = new DelayPlan(SEED, context.getUniqueId());
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        plan = null;
        if (SEED != null) {
            context.getExecutionException()
                    .ifPresent(failure -> failure.addSuppressed(
                            new Exception("To repeat its delays, add -D" + PROPERTY + "=" + SEED)));
        }
    }

    /** The demo's inbox is main code, and has no hook for a delay. Its library, SubEtha, checks the log level before each reply. */
    private static final class SubEthaReplies extends TurboFilter {
        @Override
        public FilterReply decide(
                Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable thrown) {
            if (logger.getName().equals("org.subethamail.smtp.server.Session")) {
                at("reply of SubEtha");
            }
            return FilterReply.NEUTRAL;
        }
    }
}
