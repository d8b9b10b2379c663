package dev.bookpost.domain.outbox.internal.providers;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Who sends our emails, whether we reach them through an API or over SMTP. */
@NullMarked
public enum Provider {
    SES("Amazon SES"),
    RESEND("Resend"),
    POSTMARK("Postmark"),
    /** Stores emails instead of sending them. */
    CAPTURE("Capture"),
    /** Any other mail server. */
    SMTP("The mail server");

    private static final Pattern SES_HOST = Pattern.compile("email-smtp(-fips)?\\.[a-z0-9-]+\\.amazonaws\\.com");
    private static final Pattern POSTMARK_HOST = Pattern.compile("smtp(-broadcasts)?\\.postmarkapp\\.com");

    private final String title;

    Provider(String title) {
        this.title = title;
    }

    /** Recognises a provider's SMTP server by its host or user name. */
    public static Provider ofSmtpServer(String host, @Nullable String user) {
        String name = host.toLowerCase(Locale.ROOT);
        if (SES_HOST.matcher(name).matches()) {
            return SES;
        }
        if (POSTMARK_HOST.matcher(name).matches()) {
            return POSTMARK;
        }
        return name.equals("smtp.resend.com") || "resend".equals(user) ? RESEND : SMTP;
    }

    /** Returns the provider with this {@link #id}. */
    public static Optional<Provider> withId(String id) {
        return Stream.of(values())
                .filter(provider -> provider.id().equalsIgnoreCase(id))
                .findFirst();
    }

    /** Returns the name used in URLs, JSON and metrics. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name used at the start of a sentence. */
    public String title() {
        return title;
    }
}
