package dev.bookpost.spring;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Refuses a Java that cannot load the outbox, before Spring tries to. This class alone is compiled for Java 17, so it
 * must not refer to the others.
 */
@NullMarked
final class JavaVersion
        implements ApplicationContextInitializer<ConfigurableApplicationContext>, AutoConfigurationImportFilter {
    private static final int MINIMUM_VERSION = 25;

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        int version = Runtime.version().feature();
        if (version < MINIMUM_VERSION
                && context.getEnvironment()
                        .getProperty("bookpost.outbox.enabled", "true")
                        .trim()
                        .matches("(?i)true|yes|on|1")) {
            throw new IllegalStateException(
                    "The Bookpost starter needs Java 25 or newer, but this is Java " + version
                            + ". Run the application and its tests on Java 25. Its sources can stay at 17 or 21: see docs/using/library.md#a-project-on-java-17.");
        }
    }

    /** Lets an older Java start with the starter turned off. It could not load the condition that reads that switch. */
    @Override
    public boolean[] match(@Nullable String[] configurations, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[configurations.length];
        for (int i = 0; i < matches.length; i++) {
            matches[i] = Runtime.version().feature() >= MINIMUM_VERSION
                    || !"dev.bookpost.spring.MailOutboxAutoConfiguration".equals(configurations[i]);
        }
        return matches;
    }
}
