package dev.bookpost.smtp.outbox.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.bookpost.smtp.outbox.client.Relay.Security;
import dev.bookpost.tests.junit.Delays;
import dev.bookpost.tests.network.ServerSockets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;

/** An SMTP server that answers as a test wants. */
final class ScriptedRelay implements AutoCloseable {

    static final String DROP = "drop the connection";
    static final String SILENCE = "never answer";
    static final String DRIP = "send one byte after the other";

    /** How much time passes on the {@link #clock} during SILENCE or DRIP. */
    static final Duration STALL = Duration.ofSeconds(30);

    /** Simulated nanoseconds. All other answers take no time. */
    final AtomicLong clock = new AtomicLong();

    /**
     * Is asked at each step (GREETING, EHLO, STARTTLS, TLS, AUTH, MAIL, RCPT, DATA, BODY, DOT, IDLE); null: the usual
     * answer.
     */
    interface Script {
        String answer(String step, int connection, int mail);
    }

    /** Whether it offers pipelining, and whether it then holds its replies to MAIL and RCPT while more has arrived. */
    enum Offer { NONE, PIPELINING, HELD_REPLIES }

    volatile Offer offer = Offer.NONE;

    /** The commands that had arrived before the previous one was answered. */
    final List<String> pipelined = new CopyOnWriteArrayList<>();

    final AtomicInteger connections = new AtomicInteger();
    final AtomicInteger messages = new AtomicInteger();
    final BlockingQueue<String> commands = new LinkedBlockingQueue<>();
    final BlockingQueue<String> sources = new LinkedBlockingQueue<>(); // one character for each byte
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> open = new CopyOnWriteArrayList<>();
    private final Script script;
    private final Security security;
    private final SSLContext identity;

    ScriptedRelay(Script script) throws IOException {
        this(script, Security.NONE, null);
    }

    ScriptedRelay(Script script, Security security, SSLContext identity) throws IOException {
        this.script = script;
        this.security = security;
        this.identity = identity;
        Thread.ofVirtual().start(this::accept);
    }

    static ScriptedRelay answering(String step, String answer) throws IOException {
        return new ScriptedRelay(script(step, answer));
    }

    static Script script(String step, String answer) {
        return (asked, connection, mail) -> asked.equals(step) ? answer : null;
    }

    static ScriptedRelay acceptingAll() throws IOException {
        return new ScriptedRelay((step, connection, mail) -> null);
    }

    int port() {
        return server.getLocalPort();
    }

    /** Forgets what was said before. */
    void await(String command) throws InterruptedException {
        while (!commands.take().equals(command)) {
            // the next one
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = ServerSockets.acceptWhileOpen(server);
                open.add(client);
                Thread.ofVirtual().start(new Conversation(client, connections.incrementAndGet()));
            }
        } catch (IOException e) {
            // closed
        }
    }

    private final class Conversation implements Runnable {

        private final int connection;
        private Socket client;
        private BufferedReader in;
        private final StringBuilder held = new StringBuilder();
        private boolean hasMore;
        private int mail;

        Conversation(Socket client, int connection) {
            this.client = client;
            this.connection = connection;
        }

        @Override
        public void run() {
            try (Socket accepted = client) {
                speakOver(accepted);
                if (security == Security.TLS) {
                    encrypt();
                }
                answer("GREETING", "220 relay");
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    commands.add(line);
                    String command = line.split("[ :]", 2)[0];
                    if (hasMore) {
                        pipelined.add(command);
                    }
                    hasMore = in.ready();
                    mail += command.equals("MAIL") ? 1 : 0;
                    String answer = answer(command, switch (command) {
                        case "EHLO" -> "250-relay\r\n" + (offer == Offer.NONE ? "" : "250-PIPELINING\r\n")
                                + "250-STARTTLS\r\n250 AUTH PLAIN";
                        case "STARTTLS" -> "220 go on";
                        case "AUTH" -> "235 welcome";
                        case "DATA" -> "354 go on";
                        default -> "250 ok";
                    });
                    if (answer.startsWith("354")) {
                        receiveMessage();
                    } else if (command.equals("STARTTLS") && answer.startsWith("220")) {
                        encrypt();
                    }
                }
            } catch (IOException | InterruptedException e) {
                // one of the two has left
            }
        }

        private void speakOver(Socket socket) throws IOException {
            client = socket;
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
        }

        private void encrypt() throws IOException, InterruptedException {
            if (script.answer("TLS", connection, mail) != null) {
                client.getOutputStream().write(new byte[] {22, 3, 3, 64, 0}); // head of a handshake message of 16 kB
                answer("TLS", "");
            }
            speakOver(identity.getSocketFactory().createSocket(client, null, true));
        }

        private void receiveMessage() throws IOException, InterruptedException {
            if (script.answer("BODY", connection, mail) != null) {
                throw new IOException("drop the connection");
            }
            StringBuilder source = new StringBuilder();
            String line = in.readLine();
            while (line != null && !line.equals(".")) {
                source.append(line, line.startsWith(".") ? 1 : 0, line.length()).append("\r\n");
                line = in.readLine();
            }
            if (line == null) {
                throw new IOException("The client left before the final dot");
            }
            sources.add(source.toString());
            messages.incrementAndGet();
            answer("DOT", "250 2.0.0 queued as " + mail);
            if (script.answer("IDLE", connection, mail) != null) {
                answer("IDLE", "");
            }
        }

        private String answer(String step, String usual) throws IOException, InterruptedException {
            String scripted = script.answer(step, connection, mail);
            String answer = scripted == null ? usual : scripted;
            OutputStream out = client.getOutputStream();
            switch (answer) {
                case DROP -> throw new IOException(DROP);
                case SILENCE -> {
                    clock.addAndGet(STALL.toNanos());
                    Thread.sleep(Long.MAX_VALUE); // the server never answers; the test does not wait for this thread
                }
                case DRIP -> {
                    for (int sent = 0; ; sent++) {
                        out.write('2');
                        clock.addAndGet(sent < 3 ? STALL.toNanos() / 3 : 0);
                        Thread.sleep(20);
                    }
                }
                default -> {
                    Delays.at("scripted reply");
                    held.append(answer).append("\r\n");
                    if (offer != Offer.HELD_REPLIES || !hasMore || answer.startsWith("421")) {
                        out.write(held.toString().getBytes(ISO_8859_1));
                        held.setLength(0);
                    }
                }
            }
            if (answer.startsWith("421")) {
                throw new IOException("A server that says 421 closes the connection");
            }
            return answer;
        }
    }

    @Override
    public void close() {
        try {
            server.close();
            for (Socket client : open) {
                client.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
