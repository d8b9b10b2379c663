package dev.bookpost.domain.outbox.providers;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The tag or metadata field that carries a {@link TrackingCode} to a provider and back in its events. */
@NullMarked
public final class TrackingTag {

    public static final String NAME = "bookpost-id";

    private TrackingTag() {}

    /** Returns the tag's value for an email that has a code. SES and Resend allow no dot in it. */
    public static Optional<String> valueFor(Mail mail) {
        return Optional.ofNullable(mail.trackingId())
                .map(secret -> new TrackingCode(mail.id(), secret).text().replace('.', '_'));
    }

    /** Returns the codes in a tag's value or a header. */
    public static List<TrackingCode> codesIn(String value) {
        return TrackingCode.findIn(value.replace('_', '.'));
    }
}
