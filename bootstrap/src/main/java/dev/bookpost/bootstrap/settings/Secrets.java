package dev.bookpost.bootstrap.settings;

import dev.bookpost.domain.outbox.providers.ProviderUrl;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Decides which settings are secret. Each of them has a {@code _FILE} variant and is masked in all output. */
@NullMarked
public final class Secrets {

    private static final Pattern DATABASE_URL = Pattern.compile("BOOKPOST_DB_(MIGRATE_)?URL");
    private static final Pattern SECRET = Pattern.compile(".*_(PASSWORD|SECRET|SECRET_KEY|TOKEN|WEBHOOK_URL)");
    private static final Pattern PROVIDER_URL = Pattern.compile("BOOKPOST_MAIL_(FALLBACK_)?URL");

    private Secrets() {}

    /** Returns whether the setting with this name, such as {@code BOOKPOST_DB_URL}, can hold a secret. */
    public static boolean isSecret(String name) {
        return Stream.of(SECRET, DATABASE_URL, PROVIDER_URL)
                .anyMatch(pattern -> pattern.matcher(name).matches());
    }

    /** Returns the value of a setting as it may be printed. */
    public static String mask(String name, String value) {
        if (DATABASE_URL.matcher(name).matches()) {
            return DatabaseUrl.parse(value).map(DatabaseUrl::toString).orElse("***");
        }
        if (PROVIDER_URL.matcher(name).matches()) {
            return maskProviderUrl(value);
        }
        return isSecret(name) ? "***" : maskUrls(value);
    }

    private static String maskProviderUrl(String value) {
        try {
            return ProviderUrl.parse(value) + " (credentials and parameters hidden)";
        } catch (IllegalArgumentException invalid) {
            return "***";
        }
    }

    /** Masks the credentials of any URL in the text. */
    public static String maskUrls(String text) {
        return text.replaceAll("(?<=://)\\S*@", "***@").replaceAll("(?i)(?<=password=|secret=)[^&\\s]*", "***");
    }
}
