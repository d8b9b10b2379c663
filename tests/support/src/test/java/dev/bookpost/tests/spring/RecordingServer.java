package dev.bookpost.tests.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.subethamail.smtp.MessageContext;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.server.SMTPServer;
import org.subethamail.smtp.server.Session;

/** A mail server that offers STARTTLS and AUTH, and records what each recipient gets. */
public final class RecordingServer implements AutoCloseable {

    public static final String PASSWORD = "changeit";

    /** @param message without what may differ between two sends; only its start if it is large */
    public record Delivery(String sender, String recipient, boolean encrypted, String login, String message) {}

    public final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
    public final Path keyStore;
    private final SMTPServer server;

    public RecordingServer(Path folder) throws IOException, InterruptedException, GeneralSecurityException {
        keyStore = folder.resolve("keys.p12");
        new Shell(folder, Map.of())
                .run(
                        System.getProperty("java.home") + "/bin/keytool",
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=test",
                        "-ext",
                        "SAN=ip:127.0.0.1,dns:localhost",
                        "-keystore",
                        keyStore.toString(),
                        "-storepass",
                        PASSWORD)
                .expect(0);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(keyStore.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        server = SMTPServer.port(0)
                .bindAddress(InetAddress.getLoopbackAddress())
                .backlog(300)
                .enableTLS()
                .startTlsSocketFactory(tls)
                .insertReceivedHeaders(false)
                .authenticationHandlerFactory(new EasyAuthenticationHandlerFactory((user, password, context) -> {}))
                .messageHandlerFactory(Transfer::new)
                .fromAddressValidator(address -> true)
                .build();
        server.start();
    }

    /** Returns its self-signed certificate in PEM format. */
    public String certificate() throws IOException, GeneralSecurityException {
        byte[] encoded = KeyStore.getInstance(keyStore.toFile(), PASSWORD.toCharArray())
                .getCertificate("mykey")
                .getEncoded();
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(encoded)
                + "\n-----END CERTIFICATE-----\n";
    }

    public int port() {
        return server.getPortAllocated();
    }

    /**
     * Leaves out the documented differences: a generated Message-ID, and our tracking header. Also leaves out Jakarta
     * Mail's random boundary, and the line break before it, which depends on the boundary's length.
     */
    public static String comparable(String source) {
        String message = source.replaceAll("(?m)^X-Bookpost-Id: .*\r\n|^Message-ID: (?!<ticket-).*\r\n", "")
                .replace("\r\n\tboundary=", "boundary=")
                .replaceAll("=_Part_[\\d_.]+", "boundary");
        return message.length() < 200_000 ? message : message.substring(0, 2_000) + message.hashCode();
    }

    private final class Transfer implements MessageHandler {
        private final Session session;
        private final List<String> recipients = new ArrayList<>();
        private String sender;

        Transfer(MessageContext context) {
            session = (Session) context;
        }

        @Override
        public void from(String address) {
            sender = address;
        }

        @Override
        public void recipient(String address) {
            recipients.add(address);
        }

        @Override
        public String data(InputStream data) throws IOException {
            String message = comparable(new String(data.readAllBytes(), UTF_8));
            String login = session.getAuthenticationHandler()
                    .map(handler -> handler.getIdentity().toString())
                    .orElse("");
            recipients.forEach(recipient ->
                    deliveries.add(new Delivery(sender, recipient, session.isTLSStarted(), login, message)));
            return null;
        }

        @Override
        public void done() {}
    }

    @Override
    public void close() {
        server.stop();
    }
}
