package dev.bookpost.persistence.outbox.sql;

import dev.bookpost.domain.outbox.contents.EncodedEmail;
import dev.bookpost.domain.outbox.contents.Envelope;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The payload of a copy, in the two parts of an {@link EncodedEmail}. The contents are never parsed or decrypted.
 */
@NullMarked
public record CopyPayload(String contents, String envelopeJson) {

    /** The envelope is the payload's last member. Quotes inside strings are escaped, so this matches only a key. */
    private static final String ENVELOPE_KEY = "\"envelope\":";

    /** Takes the original's contents, and gives them the envelope of a new email. */
    public static CopyPayload of(ResendRepository.NewCopy copy) {
        String payload = copy.contents().payload();
        int key = payload.lastIndexOf(ENVELOPE_KEY);
        if (key < 0) {
            return new CopyPayload(payload, "{}");
        }
        String stored = payload.substring(key + ENVELOPE_KEY.length(), payload.length() - 1);
        Envelope envelope = StoredJson.read(stored, Envelope.class)
                .orElseThrow(() -> new IllegalArgumentException("The email's stored envelope cannot be read"));
        return new CopyPayload(
                payload.substring(0, payload.lastIndexOf(',', key)) + "}",
                StoredJson.write(Map.of("envelope", envelope.forResend(copy.recipient()))));
    }

    /** Returns both parts as one payload. */
    public String merged() {
        return EncodedEmail.merge(contents, envelopeJson);
    }
}
