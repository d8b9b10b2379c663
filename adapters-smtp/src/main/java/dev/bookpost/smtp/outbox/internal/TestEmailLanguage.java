package dev.bookpost.smtp.outbox.internal;

import static java.util.Objects.requireNonNullElse;

import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Passes the test email's language to {@code SmtpRelayCheck}, whose released methods have no parameter for it. */
@NullMarked
public final class TestEmailLanguage {
    private static final ThreadLocal<Locale> CURRENT = new ThreadLocal<>();

    private TestEmailLanguage() {}

    /** Runs a check on this thread, in this language. */
    public static <T> T use(Locale language, Supplier<T> check) {
        CURRENT.set(language);
        try {
            return check.get();
        } finally {
            CURRENT.remove();
        }
    }

    /** Returns English outside {@link #use}. */
    public static Locale current() {
        return requireNonNullElse(CURRENT.get(), Locale.ENGLISH);
    }
}
