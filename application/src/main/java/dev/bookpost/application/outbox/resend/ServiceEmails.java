package dev.bookpost.application.outbox.resend;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The booking service's rules for resending its own emails, inside an open transaction. The outbox knows nothing about bookings. */
@NullMarked
public interface ServiceEmails {

    /** For every other host, which can share the service's outbox but cannot check its emails. */
    ServiceEmails REFUSED = email -> {
        throw ResendRefusal.UNVERIFIABLE.exception();
    };

    /** Returns the only address that this email may go to, or throws {@link ResendRefusedException}. */
    String recipientOf(Mail email);

    /** Locks what {@link #recipientOf} will read about these emails. It is called before they are locked themselves. */
    default void lock(List<TrackedMail> emails) {}

    /** Is told of a copy of the email, which takes the place of all these earlier ones. */
    default void onCopied(Mail email, Set<UUID> earlierIds, UUID copyId) {}
}
