package dev.bookpost.spring.internal.config;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/** Reports the mistakes in {@code bookpost.outbox} properties that Spring Boot accepts silently. */
@NullMarked
public final class PropertyCheck {

    private static final Logger log = LoggerFactory.getLogger(PropertyCheck.class);
    private static final Pattern SIMILAR_PREFIX =
            Pattern.compile("(spring)?bookpost(outbox)?|outbox(?=allowedrecipients)");

    private final Map<String, Class<?>> types = new HashMap<>();

    public PropertyCheck() {
        Stream.of("enabled", "tracing", "webhooks", "consoleenabled").forEach(name -> types.put(name, boolean.class));
        addComponents("", OutboxProperties.class);
        addComponents("", SendingProperties.class);
    }

    /** Returns what all spellings of a property have in common, without any index. */
    public static String canonical(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    private void addComponents(String prefix, Class<?> record) {
        for (RecordComponent component : record.getRecordComponents()) {
            String name = prefix + canonical(component.getName());
            if (component.getType().isRecord()) {
                addComponents(name, component.getType());
            } else {
                types.put(name, component.getType());
            }
        }
    }

    /** Takes the name below {@code bookpost.outbox}. Of the unknown names, only a misspelled allow-list is an error. */
    public void check(String name, String value) {
        String key = canonical(name);
        if (key.equals("asyncaftercommit") && Switch.parse(value).orElse(false)) {
            // Ignoring it would start methods early that rely on reading committed rows.
            throw new OutboxSetupException(
                    "bookpost.outbox.async-after-commit has been removed. An @Async method starts at once, and its emails are not sent if its caller rolls back.",
                    "Remove the property, and async-beans. If a method must read what its caller has committed, call it through an event, with @Async on a @TransactionalEventListener.");
        }
        if (key.startsWith("console") && !types.containsKey(key)) { // other applications load none of its classes
            addComponents("console", ConsoleProperties.class);
        }
        if (types.get(key) == Duration.class && value.strip().matches("[+-]?0*[1-9]\\d*")) {
            throw new OutboxSetupException(
                    "bookpost.outbox." + name + "=" + value + " has no unit, so it would mean milliseconds.",
                    "Add a unit, such as ms, s, m, h or d.");
        } else if (!isKnown(key) && key.startsWith("allow")) {
            throw new OutboxSetupException(
                    "bookpost.outbox." + name + " is not a property, so emails would be sent to everyone.",
                    "The allow-list is bookpost.outbox.allowed-recipients.");
        } else if (!isKnown(key)) {
            log.warn("bookpost.outbox.{} is not a property of the outbox, and is ignored", name);
        }
    }

    /** Warns about a property with the wrong prefix, such as {@code bookpost.allowed-recipients}, unless the right one is set too. */
    public void checkPrefixes(Environment environment) {
        Map<String, String> given = new TreeMap<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource names) {
                names.forEach(name -> given.putIfAbsent(canonical(name.toString()), name.toString()));
            }
        }
        given.forEach((canonical, name) -> {
            Matcher prefix = SIMILAR_PREFIX.matcher(canonical);
            if (prefix.lookingAt() && !name.startsWith("bookpost.outbox.")) {
                String key = canonical.substring(prefix.end());
                boolean isAlsoSet =
                        given.getOrDefault("bookpostoutbox" + key, "").startsWith("bookpost.outbox.");
                if ((isKnown(key) || key.startsWith("console") || key.endsWith("allowedrecipients")) && !isAlsoSet) {
                    log.warn("The outbox ignores {}, because its properties start with bookpost.outbox", name);
                }
            }
        });
    }

    /** A console that was left off only answers 404. */
    public static void checkConsole(Environment environment) {
        String prefix = "bookpost.outbox.console.";
        UnaryOperator<String> value = name ->
                Binder.get(environment).bind(prefix + name, String.class).orElse("");
        if (value.apply("enabled").isBlank() && !(value.apply("password") + value.apply("role")).isBlank()) {
            log.warn("The console has a password or role, but is off. To serve it, set {}enabled=true", prefix);
        }
    }

    private boolean isKnown(String key) {
        return types.containsKey(key)
                || types.entrySet().stream()
                        .anyMatch(known -> known.getValue() == Map.class && key.startsWith(known.getKey()));
    }
}
