package dev.bookpost.spring.internal.sender;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.outbox.JakartaMailServers;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.smtp.outbox.client.AnyCertificate;
import dev.bookpost.smtp.outbox.client.ClientSettings;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import jakarta.mail.PasswordAuthentication;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.StringUtils;

/**
 * Reads the settings of a {@link JavaMailSenderImpl} as Jakarta Mail would.
 *
 * <p>A property that decides how to connect or sign in is honoured, or is {@link #UNSUPPORTED} and stops the start. The outbox has its
 * own deadlines in place of the timeouts.
 */
@NullMarked
final class SenderSettings {

    private static final Logger log = LoggerFactory.getLogger(SenderSettings.class);
    private static final int TLS_PORT = 465;
    private static final int SMTP_PORT = 25;
    private static final String DEFAULT_TLS_FACTORY = "javax.net.ssl.SSLSocketFactory";

    /** Ignoring one of these would change the route to the server, or weaken the encryption. */
    private static final List<String> UNSUPPORTED =
            List.of("socketFactory", "ssl.socketFactory.class", "ssl.hostnameverifier", "ssl.hostnameverifier.class");

    private static final List<String> PROXIES = List.of("proxy.host", "socks.host");

    /** The outbox's mail client is Jakarta Mail's too, and applies these by itself. */
    private static final List<String> OF_CONNECTION =
            List.of("ehlo", "ssl.protocols", "ssl.ciphersuites", "ssl.checkserveridentity");

    /** The same for a login with a password. */
    private static final List<String> OF_LOGIN = List.of(
            "auth.mechanisms",
            "auth.login.disable",
            "auth.plain.disable",
            "auth.digest-md5.disable",
            "auth.ntlm.disable",
            "auth.xoauth2.disable",
            "auth.ntlm.domain",
            "auth.ntlm.flags",
            "auth.ntlm.v2",
            "sasl.enable",
            "sasl.mechanisms",
            "sasl.authorizationid",
            "sasl.realm",
            "saslrealm",
            "sasl.usecanonicalhostname");

    /** The mail server would notice that these are missing, but emails can be sent without them. */
    private static final List<String> IGNORED = List.of("dsn.notify", "dsn.ret", "submitter", "mailextension");

    private enum Encryption {
        NONE,
        STARTTLS,
        TLS
    }

    private final JavaMailSenderImpl sender;
    private final Properties properties;
    private final String protocol;

    SenderSettings(JavaMailSenderImpl sender) {
        this.sender = sender;
        properties = sender.getSession().getProperties();
        protocol = requireNonNullElse(sender.getProtocol(), properties.getProperty("mail.transport.protocol", "smtp"));
    }

    /** Returns a value that changes when the sender is given another server, login or encryption. */
    List<Object> fingerprint() {
        return List.of(host(), port(), user(), Objects.hashCode(sender.getPassword()), encryption());
    }

    Optional<String> host() {
        return Stream.of(sender.getHost(), property("host").orElse(null), properties.getProperty("mail.host"))
                .filter(StringUtils::hasText)
                .findFirst()
                .map(host -> host.toLowerCase(Locale.ROOT));
    }

    private Optional<Integer> port() {
        Optional<String> ofFactory = property(usesTlsFactory() ? "socketFactory.port" : "ssl.socketFactory.port")
                .filter(port -> usesTlsFactory() || isOn("ssl.enable"));
        return ofFactory
                .map(Integer::valueOf)
                .or(() -> Optional.of(sender.getPort()).filter(port -> port > 0))
                .or(() -> property("port").map(Integer::valueOf));
    }

    private Optional<String> user() {
        return Optional.ofNullable(sender.getUsername())
                .or(() -> property("user"))
                .or(() -> Optional.ofNullable(properties.getProperty("mail.user")))
                .filter(name -> !name.isEmpty());
    }

    private Optional<PasswordAuthentication> login() {
        if (isOff("ehlo")) {
            return Optional.empty(); // a server offers AUTH only in its reply to EHLO
        }
        String password = sender.getPassword();
        if (StringUtils.hasLength(password)) {
            return user().map(name -> new PasswordAuthentication(name, password));
        }
        return isOn("auth")
                ? Optional.ofNullable(sender.getSession()
                        .requestPasswordAuthentication(
                                null, port().orElse(SMTP_PORT), protocol, null, user().orElse(null)))
                : Optional.empty();
    }

    private Encryption encryption() {
        boolean startsTls = isOn("starttls.enable") || isOn("starttls.required");
        // With both, Jakarta Mail tries the factory first and falls back to STARTTLS, so the port decides.
        if (isOn("ssl.enable")
                || protocol.equals("smtps")
                || port().equals(Optional.of(TLS_PORT))
                || (usesTlsFactory() && !startsTls)) {
            return Encryption.TLS;
        }
        return startsTls ? Encryption.STARTTLS : Encryption.NONE;
    }

    private boolean usesTlsFactory() {
        return property("socketFactory.class").equals(Optional.of(DEFAULT_TLS_FACTORY));
    }

    /** Returns the address that the sender puts on a message without one, if it has any. */
    Optional<String> fallbackFrom() {
        return Stream.of(properties.getProperty("mail.from"), sender.getUsername())
                .filter(address ->
                        address != null && EmailAddress.parseAnyHost(address).isPresent())
                .findFirst();
    }

    Optional<String> envelopeFrom() {
        return property("from").filter(address -> !address.isEmpty());
    }

    /**
     * Returns the mail server, if the sender names one.
     *
     * @param other settings whose encryption applies if they are for the same host and these have none
     * @param oauth takes the place of the password, unless it is null
     * @throws OutboxSetupException if the outbox cannot connect in the same way
     */
    Optional<MailServer> server(SenderSettings other, @Nullable OAuthTokens oauth) {
        return host().map(host -> {
            requireSupported();
            IGNORED.stream()
                    .filter(name -> property(name).isPresent())
                    .forEach(name -> log.warn("The outbox ignores {}", key(name)));
            require(
                    oauth != null || !property("auth.mechanisms").orElse("").equalsIgnoreCase("XOAUTH2"),
                    key("auth.mechanisms"));
            Encryption encryption =
                    encryption() == Encryption.NONE && other.host().equals(host()) ? other.encryption() : encryption();
            MailServer server = switch (encryption) {
                case TLS -> MailServer.tls(host, port().orElse(TLS_PORT));
                case STARTTLS -> MailServer.startTls(host, port().orElse(SMTP_PORT));
                case NONE -> MailServer.unencrypted(host, port().orElse(SMTP_PORT));
            };
            server = property("localhost")
                    .filter(StringUtils::hasText)
                    .map(server::ehloName)
                    .orElse(server);
            if (value("ssl.socketFactory") instanceof SSLSocketFactory factory) {
                server = server.socketFactory(factory);
            } else if (isTrusted(host)) {
                server = server.trusting(AnyCertificate.context());
            }
            Optional<PasswordAuthentication> login = oauth == null ? login() : Optional.empty();
            boolean triesStartTls = (oauth != null || login.isPresent())
                    && encryption == Encryption.NONE
                    && mayTryStartTls(host, other);
            return withLogin(JakartaMailServers.with(server, client(triesStartTls, login.isPresent())), login, oauth);
        });
    }

    private MailServer withLogin(
            MailServer server, Optional<PasswordAuthentication> login, @Nullable OAuthTokens oauth) {
        if (oauth != null) {
            return server.oauth(
                    user().orElseThrow(() -> new OutboxSetupException(
                            "bookpost.outbox.oauth is set, but the mail server has no user name.",
                            "Set spring.mail.username to the mailbox that sends.")),
                    oauth);
        }
        return login.isEmpty()
                ? server
                : server.login(login.get().getUserName(), login.get().getPassword());
    }

    private boolean mayTryStartTls(String host, SenderSettings other) {
        return !Loopback.matches(host)
                && !isOff("starttls.enable")
                && !(other.host().equals(host()) && other.isOff("starttls.enable"));
    }

    private ClientSettings client(boolean triesStartTls, boolean hasPassword) {
        Map<String, String> passedOn = new HashMap<>();
        Stream.concat(OF_CONNECTION.stream(), hasPassword ? OF_LOGIN.stream() : Stream.empty())
                .forEach(name ->
                        property(name).filter(StringUtils::hasText).ifPresent(value -> passedOn.put(name, value)));
        return new ClientSettings(
                Map.copyOf(passedOn),
                triesStartTls,
                Boolean.parseBoolean(String.valueOf(valueOfKey("mail.mime.allowutf8"))),
                property("localaddress").filter(StringUtils::hasText).orElse(null));
    }

    /** Throws if the application reaches mail servers through a proxy, which the outbox would bypass. */
    void requireNoProxy() {
        PROXIES.forEach(name -> require(property(name).orElse("").isEmpty(), key(name)));
    }

    private boolean isTrusted(String host) {
        return property("ssl.trust").stream()
                .flatMap(hosts -> Stream.of(hosts.split("\\s+")))
                .anyMatch(trusted -> trusted.equals("*") || trusted.equalsIgnoreCase(host));
    }

    private void requireSupported() {
        require(protocol.equals("smtp") || protocol.equals("smtps"), "mail.transport.protocol");
        UNSUPPORTED.forEach(name -> require(property(name).orElse("").isEmpty(), key(name)));
        require(property("socketFactory.class").isEmpty() || usesTlsFactory(), key("socketFactory.class"));
        require(
                property("localport").orElse("").matches("0*"),
                key("localport")); // several connections cannot share one
        require(property("class").orElse("").matches("|.*\\.mail\\.smtp\\.SMTP(SSL)?Transport"), key("class"));
        requireNoProxy();
    }

    private static void require(boolean isSupported, String property) {
        if (!isSupported) {
            throw new OutboxSetupException(
                    "The application's mail sender sets " + property + ", which the outbox does not support.",
                    "Remove it, or give the outbox its own mail server or gateway in a MailOutboxCustomizer bean.");
        }
    }

    private boolean isOn(String name) {
        return property(name).map(Boolean::parseBoolean).orElse(false);
    }

    private boolean isOff(String name) {
        return property(name).filter("false"::equalsIgnoreCase).isPresent();
    }

    private Optional<String> property(String name) {
        return Optional.ofNullable(value(name)).map(value -> value.toString().strip());
    }

    private @Nullable Object value(String name) {
        return valueOfKey(key(name));
    }

    /** Jakarta Mail also accepts numbers, booleans and factories as values. */
    private @Nullable Object valueOfKey(String key) {
        Object value = properties.get(key);
        return value == null ? properties.getProperty(key) : value;
    }

    private String key(String name) {
        return "mail." + protocol + "." + name;
    }
}
