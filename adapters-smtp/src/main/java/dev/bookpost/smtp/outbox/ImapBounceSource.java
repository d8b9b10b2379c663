package dev.bookpost.smtp.outbox;

import dev.bookpost.domain.outbox.BounceReport;
import dev.bookpost.domain.outbox.BounceSource;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Folder;
import jakarta.mail.Message;
import jakarta.mail.MessageRemovedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Store;
import jakarta.mail.UIDFolder;
import jakarta.mail.search.ComparisonTerm;
import jakarta.mail.search.ReceivedDateTerm;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.eclipse.angus.mail.imap.IMAPFolder;
import org.eclipse.angus.mail.imap.IMAPMessage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads bounces from an IMAP folder. The folder is opened read-only, so no message is deleted, moved or marked, and
 * people and other processes can use the same mailbox. After a start, it reads the last seven days again.
 */
@NullMarked
public final class ImapBounceSource implements BounceSource {

    private static final Logger log = LoggerFactory.getLogger(ImapBounceSource.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration LOOK_BACK = Duration.ofDays(7);
    private static final int MAX_PER_READ = 500;

    private final Relay server;
    private final String folderName;
    private final @Nullable OAuthTokens oauth;
    private final Instant since;
    private final Session session;
    private long uidValidity;
    private long lastUid;

    /** Takes the IMAP server and account. Without a password, the OAuth tokens from the options are used. */
    public ImapBounceSource(Relay server, String folderName, SmtpOptions options, InstantSource clock) {
        this.server = server;
        this.folderName = folderName;
        oauth = server.password() == null ? options.oauth() : null;
        since = clock.instant().minus(LOOK_BACK);
        Properties properties = new Properties();
        properties.setProperty("mail.imap.connectiontimeout", String.valueOf(TIMEOUT.toMillis()));
        properties.setProperty("mail.imap.timeout", String.valueOf(TIMEOUT.toMillis()));
        properties.setProperty("mail.imap.peek", "true");
        properties.setProperty("mail.imap.partialfetch", "false");
        properties.setProperty("mail.imap.ssl.checkserveridentity", "true");
        properties.setProperty("mail.imap.ssl.enable", String.valueOf(server.security() == Relay.Security.TLS));
        properties.setProperty(
                "mail.imap.starttls.required", String.valueOf(server.security() == Relay.Security.STARTTLS));
        SSLContext tls = options.tls();
        if (tls != null) {
            properties.put("mail.imap.ssl.socketFactory", tls.getSocketFactory());
            properties.setProperty("mail.imap.socketFactory.fallback", "false");
        }
        if (oauth != null) {
            properties.setProperty("mail.imap.auth.mechanisms", "XOAUTH2");
        }
        session = Session.getInstance(properties);
    }

    @Override
    public synchronized void read(Consumer<BounceReport> handler) throws IOException {
        String password = oauth == null ? server.password() : oauth.get(System.nanoTime() + TIMEOUT.toNanos());
        try (Store store = session.getStore("imap")) {
            store.connect(server.host(), server.port(), server.user(), password);
            IMAPFolder folder = (IMAPFolder) store.getFolder(folderName);
            folder.open(Folder.READ_ONLY);
            Message[] messages = newMessages(folder);
            for (int i = 0; i < Math.min(messages.length, MAX_PER_READ); i++) {
                if (Thread.currentThread().isInterrupted()) {
                    return; // shutting down
                }
                readOne(folder, (IMAPMessage) messages[i], handler);
            }
        } catch (MessagingException e) {
            if (oauth != null && e instanceof AuthenticationFailedException) {
                oauth.invalidate();
            }
            Relay account = new Relay(server.host(), server.port(), server.security(), server.user(), password);
            throw new IOException("Could not read bounces from " + server + ": "
                    + account.withoutPassword(String.valueOf(e.getMessage())));
        }
    }

    private Message[] newMessages(IMAPFolder folder) throws MessagingException {
        if (folder.getUIDValidity() != uidValidity) {
            uidValidity = folder.getUIDValidity();
            lastUid = 0;
        }
        return lastUid == 0
                ? folder.search(new ReceivedDateTerm(ComparisonTerm.GT, Date.from(since)))
                : folder.getMessagesByUID(lastUid + 1, UIDFolder.MAXUID);
    }

    private void readOne(IMAPFolder folder, IMAPMessage message, Consumer<BounceReport> handler)
            throws MessagingException {
        try {
            long uid = folder.getUID(message);
            parse(message, uid).forEach(handler);
            lastUid = Math.max(lastUid, uid);
        } catch (MessageRemovedException e) {
            log.debug("A message was deleted from the bounce mailbox before it was read");
        }
    }

    /** One bad message must not block those behind it. */
    private static List<BounceReport> parse(IMAPMessage message, long uid) throws MessagingException {
        if (message.getSizeLong() > BounceParser.MAX_BYTES) {
            log.warn("Skipped message {} in the bounce mailbox: it is larger than 10 MiB", uid);
            return List.of();
        }
        try (InputStream source = message.getMimeStream()) {
            return BounceParser.parse(source);
        } catch (IOException | RuntimeException e) {
            log.warn("Skipped message {} in the bounce mailbox: {}", uid, e.getMessage());
            return List.of();
        }
    }
}
