package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.smtp.outbox.payload.Payloads;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Lets a gateway of your own read the emails that it is given. */
@NullMarked
public final class MessageComposer {

    private MessageComposer() {}

    /**
     * Returns the contents of an email that an application enqueued.
     *
     * @throws IOException if they are damaged, or if the email is one of the booking service's
     */
    public static MessageContent read(Mail mail) throws IOException {
        return Payloads.read(Payloads.of(mail));
    }
}
