package dev.bookpost.spring;

import dev.bookpost.spring.internal.config.Switch;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.annotation.Conditional;

/** Matches if the switch is on. {@code ConditionalOnProperty} compares text, and so would take {@code yes} for off. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(OnSwitchCondition.class)
@NullMarked
@interface ConditionalOnSwitch {
    Switch value();
}
