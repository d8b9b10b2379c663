package dev.bookpost.domain.outbox.runtime;

import dev.bookpost.domain.outbox.Mail;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Names emails in log lines. The recipient is left out, because erasure does not reach logs. */
@NullMarked
public final class EmailNames {

    private EmailNames() {}

    /** Returns the id, the kind, and the reference as the UUID under which it is indexed. */
    public static String of(Mail mail) {
        return of(mail, null);
    }

    /** Takes the reference as the application wrote it, if that is known. */
    public static String of(Mail mail, @Nullable String reference) {
        String about = hasReference(mail) ? " about " + (reference == null ? mail.reference() : reference) : "";
        return (mail.id() + " (" + mail.kind() + ")" + about).replaceAll("\\p{Cc}", " "); // SQL can enqueue any text
    }

    /** An email that was enqueued without a reference has its own id instead. */
    public static boolean hasReference(Mail mail) {
        return mail.reference() != null && !mail.reference().equals(mail.id());
    }
}
