package dev.bookpost.bootstrap.settings;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Decides which settings are secret. Each of them has a {@code _FILE} variant and is masked in all output. */
@NullMarked
public final class Secrets {

    private static final Pattern DATABASE_URL = Pattern.compile("BOOKPOST_DB_(MIGRATE_)?URL");
    private static final Pattern SECRET =
            Pattern.compile(".*_(PASSWORD|SECRET|SECRET_KEY|TOKEN|WEBHOOK_URL|MAIL_URL|FALLBACK_URL)");

    private Secrets() {}

    /** Returns whether the setting with this name, such as {@code BOOKPOST_DB_URL}, can hold a secret. */
    public static boolean isSecret(String name) {
        return SECRET.matcher(name).matches() || DATABASE_URL.matcher(name).matches();
    }

    /** Returns the value of a setting as it may be printed. */
    public static String mask(String name, String value) {
        if (DATABASE_URL.matcher(name).matches()) {
            return DatabaseUrl.parse(value).map(DatabaseUrl::toString).orElse("***");
        }
        return isSecret(name) ? "***" : maskUrls(value);
    }

    /** Masks the credentials of any URL in the text. */
    public static String maskUrls(String text) {
        return text.replaceAll("(?<=://)\\S*@", "***@").replaceAll("(?i)(?<=password=|secret=)[^&\\s]*", "***");
    }
}
