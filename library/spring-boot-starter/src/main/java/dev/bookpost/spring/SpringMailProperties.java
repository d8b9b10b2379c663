package dev.bookpost.spring;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.ssl.SslBundles;

/** The {@code spring.mail} properties. Spring Boot's own class for them is in a different package in each version. */
@NullMarked
record SpringMailProperties(
        @Nullable String host,
        @Nullable Integer port,
        @Nullable String username,
        @Nullable String password,
        @DefaultValue("smtp") String protocol,
        @DefaultValue("UTF-8") String defaultEncoding,
        @DefaultValue Ssl ssl,
        @DefaultValue Map<String, String> properties) {

    record Ssl(boolean enabled, @Nullable String bundle) {}

    void applyTo(MailOutboxBuilder builder, Supplier<SslBundles> bundles) {
        if (host != null) {
            MailServer server = address(host);
            if (ssl.bundle() != null) {
                server = server.trusting(bundles.get().getBundle(ssl.bundle()).createSslContext());
            }
            boolean hasLogin = username != null && !username.isEmpty() && password != null && !password.isEmpty();
            builder.smtp(
                    hasLogin
                            ? server.login(Objects.requireNonNull(username), Objects.requireNonNull(password))
                            : server);
        }
        Stream.of(properties.get("mail.from"), username)
                .filter(address ->
                        address != null && EmailAddress.parse(address).isPresent())
                .findFirst()
                .ifPresent(builder::from);
        property("from").ifPresent(builder::envelopeFrom);
    }

    private MailServer address(String hostName) {
        Optional<Integer> given =
                Optional.ofNullable(port).or(() -> property("port").map(Integer::valueOf));
        if (isOn("ssl.enable") || ssl.enabled() || protocol.equals("smtps") || given.equals(Optional.of(465))) {
            return MailServer.tls(hostName, given.orElse(465));
        }
        return isOn("starttls.enable") || isOn("starttls.required")
                ? MailServer.startTls(hostName, given.orElse(25))
                : MailServer.unencrypted(hostName, given.orElse(25));
    }

    private boolean isOn(String name) {
        return property(name).map(Boolean::parseBoolean).orElse(false);
    }

    private Optional<String> property(String name) {
        return Optional.ofNullable(properties.get("mail." + protocol + "." + name))
                .map(String::strip);
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "spring.mail for " + host;
    }
}
