package dev.bookpost.spring;

import dev.bookpost.spring.internal.config.Switch;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Evaluates {@link ConditionalOnSwitch}. */
@NullMarked
final class OnSwitchCondition extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Switch setting =
                metadata.getAnnotations().get(ConditionalOnSwitch.class).getEnum("value", Switch.class);
        boolean isOn = setting.isOn(context.getEnvironment());
        return new ConditionOutcome(isOn, setting.property() + " is " + isOn);
    }
}
