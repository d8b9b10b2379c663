package dev.bookpost.smtp.outbox.mime;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes addresses and names for a JSON API, which takes Unicode and does its own encoding. */
@NullMarked
public final class Mailboxes {

    private static final Pattern NEEDS_QUOTES = Pattern.compile("[()<>\\[\\]:;@\\\\,.\"]");

    /** A provider that parses these loosely could find a second recipient in a name. */
    private static final Pattern ADDRESS_SYNTAX = Pattern.compile("[<>@\\\\\"]");

    private Mailboxes() {}

    static String format(InternetAddress address) {
        return format(address.getPersonal(), address.getAddress());
    }

    private static String format(@Nullable String name, String address) {
        if (name == null || name.isBlank()) {
            return address;
        }
        String text = text(name);
        String quoted = NEEDS_QUOTES.matcher(text).find() ? '"' + text.replaceAll("[\\\\\"]", "\\\\$0") + '"' : text;
        return quoted + " <" + address + ">";
    }

    /** Returns the recipient with the name that the To or Cc header gives it. */
    static String recipient(MimeMessage message, String recipient) throws MessagingException {
        for (String header : List.of("To", "Cc")) {
            for (InternetAddress listed : addressesIn(message, header)) {
                String name = listed.getPersonal();
                if (recipient.equalsIgnoreCase(listed.getAddress())
                        && name != null
                        && !ADDRESS_SYNTAX.matcher(name).find()) {
                    return format(name, recipient);
                }
            }
        }
        return recipient;
    }

    static List<String> replyTo(MimeMessage message) throws MessagingException {
        return addressesIn(message, "Reply-To").stream().map(Mailboxes::format).toList();
    }

    public static List<InternetAddress> addressesIn(MimeMessage message, String header) throws MessagingException {
        return List.of(InternetAddress.parseHeader(requireNonNullElse(message.getHeader(header, ","), ""), false));
    }

    /** Keeps decoded text from ending its header, or from being decoded again. */
    static String text(String decoded) {
        return requireNonNull(HeaderText.literal(decoded.replaceAll("\\p{Cc}+", " ")));
    }
}
