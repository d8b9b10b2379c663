package dev.bookpost.smtp.outbox.client;

import jakarta.mail.MessagingException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Sends one email's MAIL, RCPT and DATA in a single write (RFC 2920). The mail client still issues them one by one and reads
 * each reply, so every reply means what it does without pipelining.
 */
@NullMarked
final class CommandGroup {

    /** The connection, without its record of stages and replies. */
    interface Channel {

        void write(String command) throws MessagingException;

        /** Writes the commands at once, without the mail client's check for line breaks. */
        void writeTogether(List<String> commands) throws MessagingException;

        /** Returns the reply's code, or -1 if there is none. */
        int read() throws MessagingException;
    }

    /** The server did not understand a command, or did not expect it. */
    private static final Set<Integer> PROTOCOL_ERRORS = Set.of(500, 502, 503);

    static final int CLOSING = 421;

    private final Channel channel;
    private final Deque<String> sentAhead;
    private boolean isBroken;
    private boolean lacksReply;

    CommandGroup(Channel channel, List<String> recipients) {
        this.channel = channel;
        sentAhead =
                new ArrayDeque<>(recipients.stream().map(CommandGroup::rcptTo).toList());
        sentAhead.add("DATA");
    }

    static String rcptTo(String address) {
        return "RCPT TO:<" + address + ">";
    }

    /**
     * Whether a command that failed with this code, or 0 or -1 for none, was refused. Anything else may be due to a later
     * command, because a server can hold its replies, or to a proxy that mishandles the group.
     */
    static boolean isRefusal(int code) {
        return code >= 400 && !PROTOCOL_ERRORS.contains(code);
    }

    /**
     * Whether a failure with this code may be due to pipelining. A server that supports it answers every command of the
     * group, even after refusing one, unless it says that it is closing the connection.
     */
    boolean mayHaveCaused(int code) {
        return !isRefusal(code) || (lacksReply && code != CLOSING);
    }

    /** Takes the client's next command, and the code of the last reply that it has read. */
    void send(String command, int lastCode) throws MessagingException {
        if (command.startsWith("MAIL ")) {
            start(Stream.concat(Stream.of(command), sentAhead.stream()).toList());
        } else if (command.equals(sentAhead.peekFirst())) {
            sentAhead.removeFirst();
        } else {
            skipReplies(lastCode);
            channel.write(command);
        }
    }

    private void start(List<String> commands) throws MessagingException {
        if (commands.stream().flatMapToInt(String::chars).allMatch(character -> character >= ' ' && character <= '~')) {
            channel.writeTogether(commands);
        } else { // the mail client encodes or refuses them
            sentAhead.clear();
            channel.write(commands.getFirst());
        }
    }

    /** If the server has accepted DATA all the same, a final dot could deliver an empty email. Only closing is safe. */
    private void skipReplies(int lastCode) throws MessagingException {
        while (!isBroken && sentAhead.pollFirst() != null) {
            isBroken = true; // also if the read fails
            if (isRefusal(lastCode)) {
                lacksReply = true;
                int code = channel.read();
                lacksReply = code < 200;
                isBroken = lacksReply || code / 100 == 3;
            }
        }
        if (isBroken) {
            throw new MessagingException("The mail server is not waiting for a command");
        }
    }
}
