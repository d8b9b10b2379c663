package dev.bookpost.smtp.outbox.mime;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.SharedByteArrayInputStream;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/**
 * A message that an application has written, and that must be sent as it is. Jakarta Mail writes headers in UTF-8, but by
 * default reads them as ISO 8859-1, so parsing a message and writing it again would turn "Café" into "CafÃ©".
 */
@NullMarked
public final class StoredMessage extends MimeMessage {

    private static final Session SESSION = session();

    /** Shares the bytes instead of copying them. */
    public StoredMessage(byte[] source) throws MessagingException {
        super(SESSION, new SharedByteArrayInputStream(source));
    }

    private static Session session() {
        Properties properties = new Properties();
        properties.setProperty("mail.mime.allowutf8", "true");
        // Otherwise Jakarta Mail looks up this machine's name, for a Message-ID that is replaced anyway.
        properties.setProperty("mail.host", "localhost");
        return Session.getInstance(properties);
    }

    /** Keeps the bytes of a body that is finished and untouched. No setting makes Jakarta Mail read its parts' headers in UTF-8. */
    @Override
    public void saveChanges() throws MessagingException {
        if (dh == null && getHeader("Date") != null && getHeader("MIME-Version") != null) {
            updateMessageID();
        } else {
            super.saveChanges();
        }
    }
}
