package dev.bookpost.outbox;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns about headers that look like options, but are sent like any other. For example, a misspelled {@code X-Bookpost-Sensitive} would
 * silently leave a reset link in the database. The starter has removed its own options by now, and has refused unknown ones.
 */
@NullMarked
final class IgnoredHeaders {

    private static final Logger log = LoggerFactory.getLogger(OutgoingEmail.class);

    private static final Pattern LOOKS_LIKE_OPTION = Pattern.compile("(?i)x-bookpost-(?!(sensitive|id)$)[\\w-]{0,65}");

    /** Limits memory, and the log, if an application makes up names. */
    private static final int MOST_WARNINGS = 100;

    private static final Set<String> warned = ConcurrentHashMap.newKeySet();

    private IgnoredHeaders() {}

    /** Warns once for each name. */
    static void check(String name) {
        if (LOOKS_LIKE_OPTION.matcher(name).matches()
                && warned.size() < MOST_WARNINGS
                && warned.add(name.toLowerCase(Locale.ROOT))) {
            log.warn(
                    "The header {} is ignored, and is sent with the email. The library reads only {}. Set other options with"
                            + " OutgoingEmail's methods, such as expiresAt",
                    name,
                    SensitiveHeader.NAME);
        }
    }
}
