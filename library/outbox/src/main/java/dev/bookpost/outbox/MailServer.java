package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.smtp.outbox.client.ClientSettings;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The address, encryption and credentials of an SMTP or IMAP server. It is immutable, so each method returns a new
 * instance. Certificates are verified, by default against those that the JVM trusts. A blank host, or a port
 * outside 1 to 65535, causes an {@link IllegalArgumentException}.
 *
 * <pre>{@code
 * MailServer server = MailServer.startTls("smtp.example", 587).login(user, password);
 * }</pre>
 */
@NullMarked
public final class MailServer {

    private final Relay relay;
    private final SmtpOptions options;
    private final @Nullable String ehloName;

    private MailServer(Relay relay, SmtpOptions options, @Nullable String ehloName) {
        this.ehloName = ehloName;
        this.relay = relay;
        this.options = options;
    }

    private static MailServer of(String host, int port, Relay.Security security) {
        EmailLimits.require(
                !host.isBlank() && port > 0 && port <= 65_535,
                "A mail server needs a host, and a port from 1 to 65535");
        return new MailServer(new Relay(host, port, security, null, null), SmtpOptions.DEFAULT, null);
    }

    /** Returns a server that must offer STARTTLS, usually on port 587. If it does not, nothing is sent to it. */
    public static MailServer startTls(String host, int port) {
        return of(host, port, Relay.Security.STARTTLS);
    }

    /** Returns a server that uses TLS from the start, usually on port 465 for SMTP and 993 for IMAP. */
    public static MailServer tls(String host, int port) {
        return of(host, port, Relay.Security.TLS);
    }

    /** Returns a server that uses no encryption. Choose this only on the same machine or a trusted network. */
    public static MailServer unencrypted(String host, int port) {
        return of(host, port, Relay.Security.NONE);
    }

    /**
     * Returns a copy that authenticates with a password. By default there is no login. A null or blank user also means no login to an
     * SMTP server, so you can pass saved settings as they are. The password may be null only in that case.
     */
    public MailServer login(@Nullable String user, @Nullable String password) {
        Relay account = user == null || user.isBlank()
                ? account(user, Objects.requireNonNullElse(password, ""))
                : account(user, Objects.requireNonNull(password, "password"));
        return new MailServer(account, options, ehloName);
    }

    /** Returns a copy that authenticates with XOAUTH2, as Microsoft 365 and Google accept. */
    public MailServer oauth(String user, OAuthTokens tokens) {
        return new MailServer(account(Objects.requireNonNull(user, "user"), null), options.withOAuth(tokens), ehloName);
    }

    /** Returns a copy that trusts the certificates of this context instead of the JVM's. */
    public MailServer trusting(SSLContext tls) {
        return new MailServer(relay, options.withTls(tls), ehloName);
    }

    /**
     * Returns a copy that creates TLS sockets with this factory, which decides whom to trust and which client
     * certificate to show. It replaces {@link #trusting}.
     */
    public MailServer socketFactory(SSLSocketFactory factory) {
        return trusting(new SocketFactoryContext(factory));
    }

    /**
     * Returns a copy that gives this host name in its SMTP greeting, also to a fallback. By default, that is the domain of the
     * outbox's default sender, or else this machine's name.
     */
    public MailServer ehloName(String name) {
        return new MailServer(relay, options, EmailLimits.line("ehloName", name, 255));
    }

    MailServer withClient(ClientSettings client) {
        return new MailServer(relay, options.withClient(client), ehloName);
    }

    @Nullable
    String ehloName() {
        return ehloName;
    }

    static void warnAboutUnencryptedLogin(Relay relay) {
        if (relay.user() != null && relay.security() == Relay.Security.NONE && !Loopback.matches(relay.host())) {
            LoggerFactory.getLogger(MailServer.class)
                    .warn(
                            "The login to {} is unencrypted, so others on the network can read the password. Use STARTTLS or TLS",
                            relay);
        }
    }

    private Relay account(@Nullable String user, @Nullable String password) {
        return new Relay(relay.host(), relay.port(), relay.security(), user, password);
    }

    /** Returns the server for sending. Unlike a mailbox, it can do without a login. */
    Relay smtpRelay() {
        boolean hasNoUser = relay.user() == null || relay.user().isBlank();
        boolean isPasswordLogin = relay.password() != null; // an OAuth login keeps its user
        return hasNoUser && isPasswordLogin ? account(null, null) : relay;
    }

    Relay relay() {
        return relay;
    }

    SmtpOptions options() {
        return options;
    }
}
