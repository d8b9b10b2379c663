package dev.bookpost.spring;

import dev.bookpost.domain.outbox.runtime.Causes;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.UnsupportedDatabaseException;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.config.Switch;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.mail.MailSender;

/** Explains a failed start in place of a stack trace. */
@NullMarked
final class OutboxFailureAnalyzer implements FailureAnalyzer, Ordered {

    private static final Set<Class<?>> OUTBOX_BEANS =
            Set.of(TransactionalOutbox.class, MailOutbox.class, JdbcMailOutbox.class);

    private final Environment environment;

    OutboxFailureAnalyzer(Environment environment) {
        this.environment = environment;
    }

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable cause : Causes.of(failure)) {
            if (cause instanceof OutboxSetupException setup) {
                return new FailureAnalysis(setup.problem(), setup.action(), setup);
            }
            for (Throwable attached : cause.getSuppressed()) {
                if (attached instanceof OutboxSetupException setup) {
                    return new FailureAnalysis(setup.problem(), setup.action(), cause);
                }
            }
            if (cause instanceof UnsupportedDatabaseException unsupported) {
                return new FailureAnalysis(
                        unsupported.getMessage(),
                        "Use one of those, or set bookpost.outbox.enabled=false to send without the outbox.",
                        unsupported);
            }
            if (cause instanceof IllegalStateException refusal && isAboutMissingSdk(refusal)) {
                return new FailureAnalysis("The outbox cannot use Amazon SES.", refusal.getMessage(), refusal);
            }
            if (cause instanceof NoSuchBeanDefinitionException missing && isAboutTheOutbox(missing)) {
                return explain(missing);
            }
            if (cause instanceof NoSuchBeanDefinitionException missing && isSenderOfDisabledOutbox(missing)) {
                return explainMissingSender(missing);
            }
        }
        return null;
    }

    private static boolean isAboutMissingSdk(IllegalStateException refusal) {
        return refusal.getCause() instanceof ClassNotFoundException
                && String.valueOf(refusal.getMessage()).contains("ses://");
    }

    private static boolean isAboutTheOutbox(NoSuchBeanDefinitionException missing) {
        Class<?> type = missing.getBeanType();
        return type != null && OUTBOX_BEANS.contains(type) && missing.getNumberOfBeansFound() == 0;
    }

    private boolean isSenderOfDisabledOutbox(NoSuchBeanDefinitionException missing) {
        Class<?> type = missing.getBeanType();
        return type != null
                && MailSender.class.isAssignableFrom(type)
                && missing.getNumberOfBeansFound() == 0
                && environment.containsProperty("bookpost.outbox.url")
                && !Switch.ENABLED.isOn(environment);
    }

    private static FailureAnalysis explainMissingSender(NoSuchBeanDefinitionException missing) {
        return new FailureAnalysis(
                "A bean needs a JavaMailSender, but bookpost.outbox.enabled is false, so the outbox supplies none and"
                        + " bookpost.outbox.url is not used. " + missing.getMessage(),
                "In tests, replace that property with bookpost.outbox.url=capture://default, which sends nothing."
                        + " To send directly, set spring.mail.host.",
                missing);
    }

    private FailureAnalysis explain(NoSuchBeanDefinitionException missing) {
        if (Switch.ENABLED.isOn(environment)) {
            return new FailureAnalysis(
                    "A bean needs the outbox, but there is none. " + missing.getMessage(),
                    "The outbox needs a JDBC DataSource. If there are several, name one in bookpost.outbox.data-source.",
                    missing);
        }
        return new FailureAnalysis(
                "A bean needs the outbox, but bookpost.outbox.enabled is false. " + missing.getMessage(),
                "Remove that property. To queue emails without sending them, set bookpost.outbox.dispatch=false."
                        + " In a test, use @RecordEmails from the test kit.",
                missing);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE; // before Boot's general analysis of a missing bean
    }
}
