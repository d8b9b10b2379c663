package dev.bookpost.smtp.outbox.bounces;

import jakarta.mail.MessagingException;
import java.io.InputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.IMAPFolder;
import org.eclipse.angus.mail.imap.protocol.BODY;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.eclipse.angus.mail.imap.protocol.Item;
import org.eclipse.angus.mail.imap.protocol.RFC822SIZE;
import org.jspecify.annotations.NullMarked;

/**
 * Fetches raw messages from an open folder, by UID. The client's {@code Message} class is avoided: it loads the server's
 * summary of the headers, fails on senders such as {@code MAILER-DAEMON}, and returns a refused message as an empty one.
 */
@NullMarked
final class ImapCommands {

    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("d-MMM-uuuu", Locale.US).withZone(ZoneOffset.UTC);

    private final IMAPFolder folder;

    ImapCommands(IMAPFolder folder) {
        this.folder = folder;
    }

    /** Returns the UIDs of the messages that arrived on the given day or later. */
    List<Long> receivedSince(Instant time) throws MessagingException {
        return search("SINCE " + DAY.format(time));
    }

    List<Long> after(long uid) throws MessagingException {
        // A range that ends in * always includes the last message.
        return search("UID " + (uid + 1) + ":*").stream()
                .filter(found -> found > uid)
                .toList();
    }

    private List<Long> search(String criteria) throws MessagingException {
        List<Long> uids = new ArrayList<>();
        for (Response response : run("UID SEARCH " + criteria)) {
            if (response instanceof IMAPResponse result && result.keyEquals("SEARCH")) {
                for (long uid = result.readLong(); uid != -1; uid = result.readLong()) {
                    uids.add(uid);
                }
            }
        }
        return uids;
    }

    /** Returns the size that the server reports, or 0 if the message has been deleted. */
    long size(long uid) throws MessagingException {
        return fetch(uid, "RFC822.SIZE", RFC822SIZE.class)
                .map(item -> item.size)
                .orElse(0L);
    }

    /** Returns the start of a message without marking it as read, or nothing if it has been deleted. */
    Optional<InputStream> content(long uid, int maxBytes) throws MessagingException {
        return fetch(uid, "BODY.PEEK[]<0." + maxBytes + ">", BODY.class).map(BODY::getByteArrayInputStream);
    }

    private <T extends Item> Optional<T> fetch(long uid, String item, Class<T> type) throws MessagingException {
        return Stream.of(run("UID FETCH " + uid + " (" + item + ")"))
                .filter(FetchResponse.class::isInstance)
                .map(response -> ((FetchResponse) response).getItem(type))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private Response[] run(String command) throws MessagingException {
        return (Response[]) folder.doCommand(protocol -> {
            Response[] responses = protocol.command(command, null);
            protocol.notifyResponseHandlers(responses);
            protocol.handleResult(responses[responses.length - 1]);
            return responses;
        });
    }
}
