package dev.bookpost.spring;

import dev.bookpost.outbox.MailOutboxBuilder;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.ssl.SslBundles;

/** Gives the outbox the mail server and the addresses that the application would use without it. */
@NullMarked
final class MailServerSetup {

    private final SpringMailProperties properties;
    private final SenderSettings ofProperties;
    private final SenderSettings settings;

    MailServerSetup(SpringMailProperties properties, MailSenders senders) {
        this.properties = properties;
        ofProperties = new SenderSettings(properties.toSender());
        settings = senders.choose(properties.host()).map(SenderSettings::new).orElse(ofProperties);
    }

    void setAddresses(MailOutboxBuilder builder) {
        settings.fallbackFrom().or(ofProperties::fallbackFrom).ifPresent(builder::fallbackFrom);
        settings.envelopeFrom()
                .or(() -> isConfiguredHost() ? ofProperties.envelopeFrom() : Optional.empty())
                .filter(address -> !address.equals("<>"))
                .map(address -> address.replaceFirst("^<(.*)>$", "$1"))
                .ifPresent(builder::envelopeFrom);
    }

    /** Call it after the customizers. If one has set a server or a gateway, the application's settings do not matter. */
    void setServerUnlessGiven(MailOutboxBuilder builder, BeanFactory beans) {
        if (builder.canSend()) {
            return;
        }
        String bundle = isConfiguredHost() ? properties.ssl().bundle() : null;
        settings.server(ofProperties)
                .map(server -> bundle == null
                        ? server
                        : server.trusting(beans.getBean(SslBundles.class)
                                .getBundle(bundle)
                                .createSslContext()))
                .ifPresent(builder::smtp);
    }

    private boolean isConfiguredHost() {
        return properties.host() == null || settings.host().equals(ofProperties.host());
    }
}
