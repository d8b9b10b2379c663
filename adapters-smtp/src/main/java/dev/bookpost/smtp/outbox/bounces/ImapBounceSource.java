package dev.bookpost.smtp.outbox.bounces;

import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.domain.outbox.providers.LoginRefusedException;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Folder;
import jakarta.mail.FolderClosedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Store;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.eclipse.angus.mail.imap.IMAPFolder;
import org.eclipse.angus.mail.imap.IMAPStore;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads bounces from an IMAP folder. The folder is opened read-only, so no message is deleted, moved or marked, and
 * people and other processes can use the same mailbox. After a start, it reads the last seven days again.
 *
 * <p>If fetching, the parser or the handler fails, the message is tried again on later reads, after the new messages.
 *
 * <p>After ten failures to fetch or parse a message, it is skipped until the next restart. A message that exceeds the
 * limits of {@link BounceParser}, or is not an email, is skipped at once.
 */
@NullMarked
public final class ImapBounceSource implements BounceSource {

    private static final Logger log = LoggerFactory.getLogger(ImapBounceSource.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration LOOK_BACK = Duration.ofDays(7);
    private static final int MAX_PER_READ = 500;
    private static final int MAX_FAILURES = 10;

    private final Relay server;
    private final String folderName;
    private final @Nullable OAuthTokens oauth;
    private final Instant since;
    private final Session session;
    private final Set<Long> unread = new LinkedHashSet<>();

    /** The UIDs to try again, in order, each with how often fetching or parsing it has failed. */
    private final Map<Long, Integer> retries = new LinkedHashMap<>();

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
        // The session's own choice could be that of another Jakarta Mail implementation on the class path.
        try (Store store = new IMAPStore(session, null)) {
            store.connect(server.host(), server.port(), server.user(), password);
            IMAPFolder folder = (IMAPFolder) store.getFolder(folderName);
            folder.open(Folder.READ_ONLY);
            ImapCommands imap = new ImapCommands(folder);
            findNewMessages(imap, folder.getUIDValidity());
            readMessages(imap, handler);
        } catch (MessagingException e) {
            if (oauth != null && e instanceof AuthenticationFailedException) {
                oauth.invalidate();
            }
            Relay account = new Relay(server.host(), server.port(), server.security(), server.user(), password);
            String error = "Could not read bounces from " + server + ": "
                    + account.withoutPassword(String.valueOf(e.getMessage()));
            throw e instanceof AuthenticationFailedException
                    ? new LoginRefusedException(error)
                    : new IOException(error);
        }
    }

    private void findNewMessages(ImapCommands imap, long currentValidity) throws MessagingException {
        if (currentValidity != uidValidity) {
            uidValidity = currentValidity;
            lastUid = 0;
            unread.clear();
            retries.clear();
        }
        for (long uid : lastUid == 0 ? imap.receivedSince(since) : imap.after(lastUid)) {
            unread.add(uid);
            lastUid = Math.max(lastUid, uid);
        }
    }

    private void readMessages(ImapCommands imap, Consumer<BounceReport> handler) throws MessagingException {
        List<Long> uids = Stream.concat(unread.stream(), retries.keySet().stream())
                .limit(MAX_PER_READ)
                .toList();
        MessagingException lastError = null;
        for (long uid : uids) {
            if (Thread.currentThread().isInterrupted()) {
                return; // shutting down
            }
            int failures = moveBehindOthers(uid); // first, so that it holds whatever is thrown below
            try {
                fetchReports(imap, uid).forEach(handler);
                retries.remove(uid);
            } catch (MessagingException e) {
                countFailure(uid, failures + 1);
                lastError = new MessagingException("message " + uid + ": " + e.getMessage());
                if (e instanceof FolderClosedException) {
                    break;
                }
            }
        }
        if (lastError != null) {
            throw lastError;
        }
    }

    /** Returns how often fetching or parsing the message has failed. */
    private int moveBehindOthers(long uid) {
        int failures = retries.getOrDefault(uid, 0);
        unread.remove(uid);
        retries.remove(uid);
        retries.put(uid, failures);
        return failures;
    }

    private void countFailure(long uid, int failures) {
        if (failures < MAX_FAILURES) {
            retries.put(uid, failures);
        } else {
            retries.remove(uid);
            log.warn("Skipped message {} in the bounce mailbox: fetching or parsing it failed {} times", uid, failures);
        }
    }

    /** Returns no reports for a message that was deleted, is over a limit or is not an email. */
    private static List<BounceReport> fetchReports(ImapCommands imap, long uid) throws MessagingException {
        if (imap.size(uid) > BounceParser.MAX_BYTES) {
            log.warn("Skipped message {} in the bounce mailbox: it is larger than 10 MiB", uid);
            return List.of();
        }
        // Some servers only estimate the size, so the download is limited too.
        Optional<InputStream> content = imap.content(uid, BounceParser.MAX_BYTES + 1);
        try {
            return content.isPresent() ? BounceParser.parse(content.get()) : List.of();
        } catch (IOException e) {
            log.warn("Skipped message {} in the bounce mailbox: {}", uid, e.getMessage());
            return List.of();
        } catch (RuntimeException e) { // may not be the message's fault: Jakarta Mail wraps an OutOfMemoryError
            log.error("Could not parse message {} in the bounce mailbox", uid, e);
            throw new MessagingException("the parser failed", e);
        }
    }
}
