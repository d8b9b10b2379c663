package dev.bookpost.application.outbox.blame;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.contents.Envelope;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the few facts that the dispatcher needs from an email's decrypted contents, without parsing the message. */
@NullMarked
public final class PayloadFields {

    // Quotes inside JSON strings are escaped, so these match only the payload's own keys. Every store keeps "from"
    // first.
    private static final Pattern FROM = Pattern.compile("\\{\"message\": ?\\{\"from\": ?\"([^\"]*)");
    private static final Pattern ENVELOPE_SENDER = Pattern.compile("\"sender\": ?\"([^\"]*)");
    private static final Pattern SHARED_ID = Pattern.compile("\"sharedId\": ?\"([^\"]*)");
    private static final Pattern RETRIES_REFUSED = Pattern.compile("\"retriesRefused\": ?true");
    private static final Pattern PENDING_KEY = Pattern.compile("\"" + Envelope.PENDING_KEY + "\": ?\"([^\"]*)");
    private static final Pattern NAMES_RECIPIENTS = Pattern.compile("\"name\": ?\"To\", ?\"value\"|\"mime\": ?\"");

    /** What makes an envelope sender differ for each recipient, as in bounce+ann=mail.example@shop.example. */
    private static final Pattern TAG = Pattern.compile("[+=][^@]*");

    private static final String ENVELOPE = "\"envelope\":";

    /** More than the longest envelope. */
    private static final int TAIL_LENGTH = 16 * 1024;

    private PayloadFields() {}

    /** Returns the From address followed by the email's own envelope sender. It is empty for the default sender. */
    public static String senderOf(Mail mail) {
        Matcher from = FROM.matcher(mail.contents());
        Matcher envelope = ENVELOPE_SENDER.matcher(mail.contents());
        return (from.lookingAt() ? from.group(1).toLowerCase(Locale.ROOT) : "")
                + (envelope.find(endOfMessage(mail))
                        ? " via " + TAG.matcher(envelope.group(1)).replaceFirst("")
                        : "");
    }

    /** Returns a key that is equal only for the siblings of one message, as for its To, Cc and Bcc recipients. */
    public static String messageOf(Mail mail) {
        return sharedMessage(mail).map(PayloadFields::digest).orElseGet(mail.id()::toString);
    }

    /** Returns a key that is equal only for emails with the same message, Message-ID and envelope sender. */
    public static Optional<String> transactionOf(Mail mail) {
        return sharedMessage(mail)
                .map(json -> digest(json) + inEnvelope(SHARED_ID, mail) + inEnvelope(ENVELOPE_SENDER, mail));
    }

    private static String inEnvelope(Pattern field, Mail mail) {
        Matcher value = field.matcher(mail.contents());
        return value.find(endOfMessage(mail)) ? value.group(1) : "";
    }

    /** Returns the message, unless its To header is made from the email's own recipient. */
    private static Optional<String> sharedMessage(Mail mail) {
        if (!MessageContent.isPayloadOf(mail)
                || !NAMES_RECIPIENTS.matcher(mail.contents()).find()) {
            return Optional.empty();
        }
        int end = mail.contents().lastIndexOf('}', endOfMessage(mail) - 2); // the message's own closing brace
        return end < 0 ? Optional.empty() : Optional.of(mail.contents().substring(0, end));
    }

    private static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** See {@link Envelope#retriesRefused}. The envelope is never encrypted. */
    public static boolean retriesRefusedAddress(Mail mail) {
        return RETRIES_REFUSED.matcher(mail.contents()).find(endOfMessage(mail));
    }

    /** See {@link Envelope#PENDING_KEY}. */
    public static Optional<String> pendingKeyOf(Mail mail) {
        return Optional.of(inEnvelope(PENDING_KEY, mail))
                .filter(encoded -> !encoded.isEmpty())
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }

    private static int endOfMessage(Mail mail) {
        String json = mail.contents();
        int envelope = MessageContent.isPayloadOf(mail) ? json.indexOf(ENVELOPE, json.length() - TAIL_LENGTH) : -1;
        return envelope < 0 ? json.length() : envelope;
    }
}
