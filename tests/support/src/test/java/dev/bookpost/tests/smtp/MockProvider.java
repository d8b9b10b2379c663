package dev.bookpost.tests.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.tests.junit.Delays;
import dev.bookpost.tests.network.ServerSockets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** An SMTP server on loopback whose replies a test decides. It keeps the messages that it accepts. */
public final class MockProvider implements AutoCloseable {

    /** Returns a reply, or null for the usual one. The stage is a command, GREETING or DOT. */
    public interface Script {
        String reply(String stage, String argument) throws InterruptedException;
    }

    /** A message, for one of its recipients. */
    public record Accepted(String sender, String recipient, String source) {}

    public final List<Accepted> accepted = new CopyOnWriteArrayList<>();
    public final AtomicInteger acceptedMessages = new AtomicInteger();

    /** Every message that arrived completely, whatever the reply was. */
    public final List<String> uploads = new CopyOnWriteArrayList<>();

    public final Set<Socket> open = ConcurrentHashMap.newKeySet();
    public volatile Charset charset = UTF_8;
    public volatile Script script = (stage, argument) -> null;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket server;

    public MockProvider() {
        try {
            server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        threads.execute(this::accept);
    }

    /** Accepts this many emails in any one second of the given clock, like Amazon SES. */
    public static Script rateLimit(int perSecond, String limitedStage, String refusal, LongSupplier nanoTime) {
        Deque<Long> recent = new ArrayDeque<>();
        return (stage, argument) -> {
            if (!stage.equals(limitedStage)) {
                return null;
            }
            synchronized (recent) {
                long now = nanoTime.getAsLong();
                recent.removeIf(time -> now - time >= TimeUnit.SECONDS.toNanos(1));
                if (recent.size() >= perSecond) {
                    return refusal;
                }
                recent.add(now);
                return null;
            }
        };
    }

    public void answer(String stage, String reply) {
        script = (asked, argument) -> asked.equals(stage) ? reply : null;
    }

    public int openConnections() {
        return open.size();
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Returns the host and port, as in a URL. */
    public String address() {
        return "127.0.0.1:" + port();
    }

    public List<String> recipients() {
        return accepted.stream().map(Accepted::recipient).toList();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = ServerSockets.acceptWhileOpen(server);
                open.add(client);
                threads.execute(() -> serve(client));
            }
        } catch (IOException closed) { // the test is over
        }
    }

    private void serve(Socket client) {
        try (client) {
            BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), charset));
            write(client, reply("GREETING", "", "220 ready"));
            client.setTcpNoDelay(true);
            Transaction transaction = new Transaction();
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String reply = transaction.answer(line.split(" ", 2)[0], line.replaceAll(".*[< ]|>", ""));
                write(client, reply);
                if (reply.startsWith("354")) {
                    write(client, transaction.receive(in));
                }
            }
        } catch (IOException | UncheckedIOException | InterruptedException closed) { // either side ended the connection
        } finally {
            open.remove(client);
        }
    }

    private static String usualReply(String command) {
        return switch (command) {
            case "EHLO" -> "250-mock\r\n250-PIPELINING\r\n250 AUTH PLAIN XOAUTH2";
            case "AUTH" -> "235 2.7.0 Accepted";
            case "" -> "535 5.7.8 Credentials not accepted";
            case "DATA" -> "354 Continue";
            default -> "250 OK";
        };
    }

    /** What one connection has been told about its current message. */
    private final class Transaction {

        private final List<String> recipients = new ArrayList<>();
        private String sender;

        String answer(String command, String argument) throws InterruptedException {
            if ((command.equals("RCPT") && sender == null) || (command.equals("DATA") && recipients.isEmpty())) {
                return "503 5.5.1 Bad sequence of commands";
            }
            String reply = reply(command, argument, usualReply(command));
            if (command.equals("MAIL")) {
                sender = reply.startsWith("250") ? argument : null;
                recipients.clear();
            } else if (command.equals("RCPT") && reply.startsWith("25")) {
                recipients.add(argument);
            }
            return reply;
        }

        String receive(BufferedReader in) throws IOException, InterruptedException {
            StringBuilder lines = new StringBuilder();
            for (String line = in.readLine(); !".".equals(line); line = in.readLine()) {
                if (line == null) {
                    throw new IOException("The client left before the final dot");
                }
                lines.append(line).append("\r\n");
            }
            String source = lines.toString();
            uploads.add(source);
            String reply = reply("DOT", recipients.getFirst(), "250 Queued");
            if (reply.startsWith("250")) {
                acceptedMessages.incrementAndGet();
                recipients.forEach(recipient -> accepted.add(new Accepted(sender, recipient, source)));
            }
            Delays.at("reply after the message");
            return reply;
        }
    }

    private String reply(String stage, String argument, String usual) throws InterruptedException {
        Delays.at("reply to " + stage);
        return requireNonNullElse(script.reply(stage, argument), usual);
    }

    private static void write(Socket client, String reply) throws IOException {
        client.getOutputStream().write((reply + "\r\n").getBytes(UTF_8));
    }

    void dropConnections() throws IOException {
        for (Socket client : open) {
            client.close();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        dropConnections();
        threads.shutdownNow();
    }
}
