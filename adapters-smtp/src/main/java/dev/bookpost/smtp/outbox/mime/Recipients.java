package dev.bookpost.smtp.outbox.mime;

import jakarta.mail.Message.RecipientType;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.simplejavamail.api.email.Recipient;

/**
 * Creates Simple Java Mail's recipients in whichever version the application has. Version 9 added a certificate to the
 * constructor, and of the builder's methods for recipients it kept only {@code withRecipients}.
 */
@NullMarked
public final class Recipients {

    private static final Constructor<?> CONSTRUCTOR = findConstructor();

    private Recipients() {}

    /** The type is null for a sender or a Reply-To address. */
    public static Recipient of(@Nullable String name, String address, @Nullable RecipientType type) {
        try {
            return (Recipient) CONSTRUCTOR.newInstance(
                    Arrays.copyOf(new Object[] {name, address, type}, CONSTRUCTOR.getParameterCount()));
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new LinkageError("This version of Simple Java Mail has an unknown Recipient class", e);
        }
    }

    private static Constructor<?> findConstructor() {
        return Arrays.stream(Recipient.class.getConstructors())
                .max(Comparator.comparingInt(Constructor::getParameterCount))
                .orElseThrow();
    }
}
