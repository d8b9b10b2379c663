package dev.bookpost.spring.internal.config;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.Environment;

/**
 * The properties that decide which beans exist. They take every spelling of a boolean that Spring binds, such as {@code yes}.
 *
 * <p>For {@code enabled}, {@code tracing}, {@code webhooks} and {@code console.enabled}, an empty or unreadable value means
 * {@code false}, with a warning. For {@code dispatch} and {@code mail-sender}, it stops startup.
 */
@NullMarked
public enum Switch {
    ENABLED("enabled", true),
    DISPATCH("dispatch", true),
    TRACING("tracing", true),
    MAIL_SENDER("mail-sender", false),
    WEBHOOKS("webhooks", false),
    CONSOLE("console.enabled", false);

    private final String property;
    private final boolean byDefault;

    Switch(String name, boolean byDefault) {
        property = "bookpost.outbox." + name;
        this.byDefault = byDefault;
    }

    public String property() {
        return property;
    }

    public boolean isOn(Environment environment) {
        return read(environment, property).orElse(byDefault);
    }

    /** Reads any boolean property, if it is set. An unreadable value means false, because earlier releases started with one. */
    public static Optional<Boolean> read(Environment environment, String property) {
        String text = Binder.get(environment).bind(property, String.class).orElse(null);
        if (text == null) {
            return Optional.empty();
        }
        // The binder leaves a missing variable in place, which must not turn the starter off.
        Optional<Boolean> value = parse(environment.resolveRequiredPlaceholders(text));
        if (value.isEmpty()) {
            String effect = property.equals(ENABLED.property)
                    ? " The starter is off, so JavaMailSender sends directly, even if a transaction rolls back."
                    : "";
            LoggerFactory.getLogger(Switch.class)
                    .warn("{} is \"{}\", which does not turn it on.{} Set it to true or false", property, text, effect);
        }
        return Optional.of(value.orElse(false));
    }

    /** Returns nothing if Spring cannot read the text as a boolean. */
    public static Optional<Boolean> parse(String text) {
        try {
            return Optional.ofNullable(
                    DefaultConversionService.getSharedInstance().convert(text, Boolean.class));
        } catch (ConversionException unreadable) {
            return Optional.empty();
        }
    }
}
