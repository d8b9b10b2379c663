package dev.bookpost.spring.internal.sender;

import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import jakarta.mail.Header;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.Assert;

/**
 * Turns a message's {@code X-Bookpost-*} headers into the options of its email.
 *
 * @param defaultExpiry for a message that names none
 * @param customizers gives what may add such headers. They are looked up late, because they may depend on the mail sender
 */
@NullMarked
record OptionHeaders(@Nullable Duration defaultExpiry, Supplier<List<MessageStep>> customizers, InstantSource clock) {

    private static final String PREFIX = "x-bookpost-";

    /** Takes the value of {@code bookpost.outbox.expire-after}. */
    static OptionHeaders of(
            @Nullable String expireAfter, Supplier<List<MessageStep>> customizers, InstantSource clock) {
        try {
            return new OptionHeaders(
                    expireAfter == null || expireAfter.isBlank() ? null : duration(expireAfter.strip()),
                    customizers,
                    clock);
        } catch (IllegalArgumentException e) {
            throw new OutboxSetupException(
                    "bookpost.outbox.expire-after is invalid: " + e.getMessage() + ".",
                    "Set it to a duration such as 10m.");
        }
    }

    /** Returns the email without those headers. The message keeps them, because the application may send it again. */
    OutgoingEmail toEmail(MimeMessage message) throws IOException, MessagingException {
        for (MessageStep customizer : customizers.get()) {
            customizer.apply(message);
        }
        List<Header> options = Collections.list(message.getAllHeaders()).stream()
                .filter(header ->
                        nameOf(header).startsWith(PREFIX) && !nameOf(header).equals(PREFIX + "id"))
                .toList();
        OutgoingEmail email = without(options, message);
        if (defaultExpiry != null) {
            email.expiresAt(clock.instant().plus(defaultExpiry));
        }
        Set<String> seen = new HashSet<>();
        for (Header option : options) {
            try {
                Assert.isTrue(seen.add(nameOf(option)), "it can be set only once");
                String value = MimeUtility.decodeText(MimeUtility.unfold(option.getValue()));
                apply(nameOf(option).substring(PREFIX.length()), value.strip(), email);
            } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
                throw new IllegalArgumentException(option.getName() + " is invalid: " + e.getMessage(), e);
            }
        }
        return email;
    }

    private static String nameOf(Header header) {
        return header.getName().toLowerCase(Locale.ROOT);
    }

    private static OutgoingEmail without(List<Header> options, MimeMessage message)
            throws IOException, MessagingException {
        try {
            for (Header option : options) {
                message.removeHeader(option.getName());
            }
            return OutgoingEmail.of(message);
        } finally {
            for (Header option : options) {
                message.addHeader(option.getName(), option.getValue());
            }
        }
    }

    private void apply(String name, String value, OutgoingEmail email) {
        switch (name) {
            case "expires-in" -> email.expiresAt(clock.instant().plus(duration(value)));
            case "kind" -> email.kind(value);
            case "reference" -> email.reference(value);
            case "group" -> email.group(value);
            case "dedup-key" -> email.dedupKey(value);
            case "bulk" -> ifTrue(value, email::bulk);
            case "sensitive" -> ifTrue(value, email::sensitive);
            default ->
                throw new IllegalArgumentException(
                        "the options are Expires-In, Kind, Reference, Group, Dedup-Key, Bulk and Sensitive");
        }
    }

    private static void ifTrue(String value, Runnable option) {
        Assert.isTrue(value.matches("(?i)true|false"), "it must be true or false");
        if (Boolean.parseBoolean(value)) {
            option.run();
        }
    }

    /** Spring would read a bare number as milliseconds. */
    private static Duration duration(String value) {
        Duration duration = DurationStyle.detectAndParse(value);
        Assert.isTrue(
                duration.toSeconds() >= 1 && !Character.isDigit(value.charAt(value.length() - 1)),
                "it must be at least one second and have a unit, as in 5m or PT5M");
        return duration;
    }
}
