package dev.bookpost.spring.internal.sender;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.providers.Loopback;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import jakarta.mail.PasswordAuthentication;
import java.util.List;
import java.util.Locale;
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
 * <p>Startup fails if the sender sets a proxy, a custom socket factory class, a host name verifier, cipher
 * suites, or only {@code TLSv1.3}.
 */
@NullMarked
final class SenderSettings {

    private static final Logger log = LoggerFactory.getLogger(SenderSettings.class);
    private static final int TLS_PORT = 465;
    private static final int SMTP_PORT = 25;
    private static final String DEFAULT_TLS_FACTORY = "javax.net.ssl.SSLSocketFactory";

    /** Ignoring one of these would change the route to the server, or weaken the encryption. */
    private static final List<String> UNSUPPORTED = List.of(
            "proxy.host",
            "socks.host",
            "socketFactory",
            "ssl.socketFactory.class",
            "ssl.ciphersuites",
            "ssl.hostnameverifier",
            "ssl.hostnameverifier.class");

    /** The mail server would notice that these are missing, but emails can be sent without them. */
    private static final List<String> IGNORED =
            List.of("localaddress", "dsn.notify", "dsn.ret", "submitter", "mailextension");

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
            } else if (Loopback.matches(host) && isTrusted(host)) {
                server = server.trusting(LoopbackTrust.context());
            } else if (encryption != Encryption.NONE && property("ssl.trust").isPresent()) {
                log.warn(
                        "mail.{}.ssl.trust is ignored: the outbox verifies the certificate of {}. If it is self-signed, trust it with spring.mail.ssl.bundle",
                        protocol,
                        host);
            }
            if (oauth != null) {
                return server.oauth(
                        user().orElseThrow(() -> new OutboxSetupException(
                                "bookpost.outbox.oauth is set, but the mail server has no user name.",
                                "Set spring.mail.username to the mailbox that sends.")),
                        oauth);
            }
            Optional<PasswordAuthentication> login = login();
            return login.isEmpty()
                    ? server
                    : server.login(login.get().getUserName(), login.get().getPassword());
        });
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
        require(!property("ssl.protocols").equals(Optional.of("TLSv1.3")), key("ssl.protocols"));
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

    private Optional<String> property(String name) {
        return Optional.ofNullable(value(name)).map(value -> value.toString().strip());
    }

    /** Jakarta Mail also accepts numbers, booleans and factories as values. */
    private @Nullable Object value(String name) {
        Object value = properties.get(key(name));
        return value == null ? properties.getProperty(key(name)) : value;
    }

    private String key(String name) {
        return "mail." + protocol + "." + name;
    }
}
