package dev.bookpost.tests.junit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** The outbox catches and logs whatever a gateway or a listener throws. If that is a test's failed assertion, the test fails. */
public final class LoggedFailures extends TurboFilter implements BeforeAllCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        var filters = ((LoggerContext) LoggerFactory.getILoggerFactory()).getTurboFilterList();
        if (filters.stream().noneMatch(LoggedFailures.class::isInstance)) {
            filters.add(this);
        }
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable thrown) {
        Object last =
                thrown != null || arguments == null || arguments.length == 0 ? thrown : arguments[arguments.length - 1];
        if (last instanceof Throwable error) {
            BackgroundFailures.report(Thread.currentThread(), error);
        }
        return FilterReply.NEUTRAL;
    }
}
