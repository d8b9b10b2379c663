package dev.bookpost.smtp.outbox.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.Base64;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The SMTP server that takes our mails.
 *
 * @param host its certificate must be for this name or address
 * @param user null: the relay asks for no password
 */
public record Relay(String host, int port, Security security, String user, String password) {

    public enum Security {
        NONE,
        /** Encrypted by a command. If the relay does not take it, nothing is sent. */
        STARTTLS,
        /** Encrypted from the first byte. */
        TLS
    }

    /** Tries one address after another. Each gets its share of the time, and one is left for what follows. */
    SmtpSocket connect(long endNanos, String localAddress) throws IOException {
        InetAddress[] addresses = lookUp(endNanos);
        long share = (endNanos - System.nanoTime()) / (addresses.length + 1);
        IOException failure = null;
        for (InetAddress address : addresses) {
            // Without a name the mail client would ask for one in reverse, and look for that in the certificate.
            InetAddress named = InetAddress.getByAddress(host, address.getAddress());
            SmtpSocket socket = new SmtpSocket();
            try {
                if (localAddress != null) {
                    socket.bind(new InetSocketAddress(InetAddress.getByName(localAddress), 0));
                }
                connect(socket, new InetSocketAddress(named, port), share);
                socket.setTcpNoDelay(true); // else each mail of more than 8 kB waits 40 ms for an acknowledgement
                return socket;
            } catch (IOException e) {
                socket.close();
                failure = e;
            }
        }
        throw failure;
    }

    /** The socket's own timeout would make it non-blocking for good, and each reply would then take three system calls. */
    private static void connect(SmtpSocket socket, InetSocketAddress address, long nanos) throws IOException {
        try {
            await("relay-connect", nanos, () -> {
                socket.connect(address);
                return socket;
            });
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new SocketTimeoutException("Connect timed out"); // closing the socket ends the thread
        }
    }

    /** The system's look-up cannot be ended, only left behind. */
    private InetAddress[] lookUp(long endNanos) throws IOException {
        try {
            return await("relay-look-up", endNanos - System.nanoTime(), () -> InetAddress.getAllByName(host));
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the host name cannot be resolved", e);
        }
    }

    private static <T> T await(String threadName, long nanos, Callable<T> work)
            throws ExecutionException, TimeoutException, InterruptedIOException {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name(threadName).start(task);
        try {
            return task.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while connecting");
        }
    }

    /** Some relays repeat what they do not understand. */
    public String withoutPassword(String answer) {
        if (password == null || password.isEmpty()) {
            return answer;
        }
        return answer
                .replace(base64(user + "\0" + user + "\0" + password), "***")
                .replace(base64("user=" + user + "\1auth=Bearer " + password + "\1\1"), "***")
                .replace(base64(password), "***")
                .replace(password, "***");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public String toString() { // the usual one would show the password
        return host + ":" + port;
    }
}
