package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.eclipse.angus.mail.smtp.SMTPOutputStream;
import org.jspecify.annotations.NullMarked;

/**
 * Carries the messages of one connection. The superclass converts line endings and escapes leading dots. A typical email
 * is sent in one write, together with its final dot.
 *
 * <p>The mail client's own stream checks every byte, even of a Base64 body, and writes in 8 kB pieces, which takes about a
 * sixth of a sender's CPU time. The client still handles TLS and authentication, but its protocol trace does not show the
 * message.
 */
@NullMarked
public final class MessageStream extends SMTPOutputStream {

    private static final int BUFFER_BYTES = 32 * 1024;
    private static final byte[] FINAL_DOT = ".\r\n".getBytes(US_ASCII);

    public MessageStream(OutputStream connection) {
        super(new BufferedOutputStream(connection, BUFFER_BYTES));
    }

    /** Skips the check of every byte. Together, the chunks must be lines that end in CRLF and do not start with a dot. */
    void writeUnchecked(List<byte[]> chunks) throws IOException {
        ensureAtBOL();
        for (byte[] chunk : chunks) {
            out.write(chunk);
        }
    }

    /** Sends commands between two messages, in one write. */
    public void writeCommands(List<String> commands) throws IOException {
        for (String command : commands) {
            out.write((command + "\r\n").getBytes(US_ASCII));
        }
        out.flush();
    }

    /** Sends the rest of the message and the final dot. The stream is then ready for the next message. */
    public void endMessage() throws IOException {
        ensureAtBOL();
        out.write(FINAL_DOT);
        out.flush();
        lastb = -1;
    }
}
