package dev.bookpost.domain.outbox.internal;

import dev.bookpost.domain.outbox.Mail;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Names emails in log lines. The recipient is left out, because erasure does not reach logs. */
@NullMarked
public final class EmailNames {

    private EmailNames() {}

    /** Returns the id, the reference as the UUID under which it is indexed, and the kind. */
    public static String of(Mail mail) {
        return idAndReference(mail, null) + " " + kindOf(mail);
    }

    /** Takes the reference as the application wrote it, if that is known. */
    public static String idAndReference(Mail mail, @Nullable String reference) {
        return mail.id()
                + (hasReference(mail) ? " about " + (reference == null ? mail.reference() : oneLine(reference)) : "");
    }

    /** Returns the kind in parentheses. */
    public static String kindOf(Mail mail) {
        return "(kind: " + oneLine(mail.kind()) + ")";
    }

    /** An email that was enqueued without a reference has its own id instead. */
    public static boolean hasReference(Mail mail) {
        return mail.reference() != null && !mail.reference().equals(mail.id());
    }

    /** SQL can enqueue any text. */
    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }
}
