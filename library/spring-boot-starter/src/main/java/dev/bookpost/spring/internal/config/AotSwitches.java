package dev.bookpost.spring.internal.config;

import java.util.List;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;
import org.springframework.aot.generate.GeneratedMethod;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Reports a switch that Spring AOT has built into the application, if it has another value at run time. AOT evaluates the
 * conditions of beans only during the build, so this records the values then, as generated calls to {@link #check}.
 */
@NullMarked
public final class AotSwitches implements BeanFactoryInitializationAotProcessor {
    private static final List<Switch> FIXED_AT_BUILD_TIME =
            List.of(Switch.ENABLED, Switch.TRACING, Switch.WEBHOOKS, Switch.CONSOLE);

    @Override
    public BeanFactoryInitializationAotContribution processAheadOfTime(ConfigurableListableBeanFactory beans) {
        Environment environment =
                beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
        List<Switch> switches = Switch.ENABLED.isOn(environment) ? FIXED_AT_BUILD_TIME : List.of(Switch.ENABLED);
        return (generation, code) -> {
            GeneratedMethod checks = code.getMethods().add("checkBookpostSwitches", method -> {
                method.addModifiers(Modifier.PRIVATE).addParameter(Environment.class, "environment");
                switches.forEach(each -> method.addStatement(
                        "$T.check(environment, $T.$L, $L)",
                        AotSwitches.class,
                        Switch.class,
                        each.name(),
                        each.isOn(environment)));
            });
            code.addInitializer(checks.toMethodReference());
        };
    }

    /** Warns if the switch has changed since the build, or throws if ignoring that would send or expose something. */
    public static void check(Environment environment, Switch setting, boolean wasOn) {
        boolean isOn = setting.isOn(environment);
        if (isOn == wasOn) {
            return;
        }
        String problem = setting.property() + " is " + isOn + ", but it was " + wasOn
                + " when Spring AOT processed the application.";
        String action = "Build it with " + setting.property() + "=" + isOn + ", or run it without spring.aot.enabled.";
        boolean wouldSendOrExpose = switch (setting) {
            case ENABLED -> true; // without the starter, emails would bypass capture and the allow-list
            case WEBHOOKS, CONSOLE -> wasOn;
            default -> false;
        };
        if (wouldSendOrExpose) {
            throw new OutboxSetupException(problem, action);
        }
        LoggerFactory.getLogger(AotSwitches.class).warn("{} The change is ignored. {}", problem, action);
    }
}
