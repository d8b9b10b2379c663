package dev.bookpost.domain.outbox.replies;

import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import org.jspecify.annotations.NullMarked;

/** The failure of a send while the application has not configured a mail server. */
@NullMarked
public final class NoServer {
    /** It begins like any other failure to connect, which is how {@link ReplyStatus} knows that nothing was sent. */
    public static final Reply REPLY = new Reply(0, "Cannot connect to a mail server, because none is configured");

    private NoServer() {}

    /** Whether this is why nothing is being sent. */
    public static boolean isReportedBy(Relay relay) {
        return relay.state() == RelayState.UNREACHABLE && REPLY.text().equals(relay.lastError());
    }
}
