package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What a report is checked against.
 *
 * @param isUncertain whether an attempt had no reply, so that the email may have been sent more than once
 * @param recorded the types of the reports that it already has
 */
@NullMarked
public record KnownEmail(TrackingCode code, EmailAddress recipient, boolean isUncertain, Set<BounceType> recorded) {

    public UUID id() {
        return code.emailId();
    }

    /** Whether a report of this type can be news. An email has one of each type, which only the bounce of a later attempt replaces. */
    public boolean awaits(BounceType type) {
        return !recorded.contains(type) || (isUncertain && type != BounceType.COMPLAINT);
    }

    /** Returns it as it is after its soft bounce has been deleted. */
    public KnownEmail withoutSoftBounce() {
        return new KnownEmail(
                code,
                recipient,
                isUncertain,
                recorded.stream().filter(type -> type != BounceType.SOFT).collect(Collectors.toSet()));
    }
}
