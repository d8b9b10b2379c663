package dev.bookpost.spring.internal.sender;

import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServerSource;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.spring.internal.config.OutboxProperties;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.config.SendingProperties;
import dev.bookpost.spring.internal.config.SpringMailProperties;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Gives the outbox the mail server and the addresses that the application would use without it. */
@NullMarked
public final class MailServerSetup {

    private final SpringMailProperties properties;
    private final SenderSettings ofProperties;
    private final MailSenders senders;
    private SenderSettings settings;
    private @Nullable OutboxSetupException senderProblem;

    public MailServerSetup(SpringMailProperties properties, MailSenders senders) {
        this.properties = properties;
        this.senders = senders;
        ofProperties = new SenderSettings(properties.toSender());
        try {
            settings =
                    senders.choose(properties.host()).map(SenderSettings::new).orElse(ofProperties);
        } catch (OutboxSetupException e) {
            settings = ofProperties;
            senderProblem = e;
        }
    }

    public void setAddresses(MailOutboxBuilder builder) {
        settings.fallbackFrom().or(ofProperties::fallbackFrom).ifPresent(builder::fallbackFrom);
        settings.envelopeFrom()
                .or(() -> isConfiguredHost() ? ofProperties.envelopeFrom() : Optional.empty())
                .filter(address -> !address.equals("<>"))
                .map(address -> address.replaceFirst("^<(.*)>$", "$1"))
                .ifPresent(builder::envelopeFrom);
    }

    /** Without the outbox, the envelope sender of a message is its own From address. */
    public void explainEnvelopeSender(OutboxProperties outbox, SendingProperties sending) {
        boolean isChosen = settings.envelopeFrom().isPresent() || StringUtils.hasText(sending.envelopeFrom());
        if (outbox.mailSender() && outbox.from() != null && !isChosen && !outbox.capturesAll()) {
            LoggerFactory.getLogger(MailServerSetup.class)
                    .info(
                            "Over SMTP, bookpost.outbox.from is also the envelope sender of messages that have their own From address,"
                                    + " so their bounces go to {}. Remove that property to keep each message's own",
                            outbox.from());
        }
    }

    /** With both, it would be unclear which of them sends. A sender bean or a profile that turns on capture is no conflict. */
    public void refuseServerBesideUrl(OutboxProperties outbox, ListableBeanFactory beans) {
        refuseBypassedProxy(outbox, beans);
        if (hasSource(beans) && StringUtils.hasText(outbox.url()) && !outbox.capturesAll()) {
            throw new OutboxSetupException(
                    "bookpost.outbox.url is set, and there is also a MailServerSource bean.",
                    "Remove one of them. To keep that provider as the fallback, put it in bookpost.outbox.fallback-url.");
        }
        if (StringUtils.hasText(properties.host()) && StringUtils.hasText(outbox.url()) && !outbox.capturesAll()) {
            throw new OutboxSetupException(
                    "bookpost.outbox.url is set, and so is a mail server, in spring.mail.host.",
                    "Remove one of them, or set it to an empty value. To keep the mail server as the fallback, put it in bookpost.outbox.fallback-url.");
        }
    }

    /** A URL or a source takes the place of the sender's settings, but the application's network may still require their proxy. */
    private void refuseBypassedProxy(OutboxProperties outbox, ListableBeanFactory beans) {
        boolean hasSmtpUrl = Stream.of(outbox.url(), outbox.fallbackUrl())
                .anyMatch(url -> url != null && url.strip().regionMatches(true, 0, "smtp", 0, "smtp".length()));
        if (!outbox.capturesAll() && (hasSmtpUrl || hasSource(beans))) {
            settings.requireNoProxy();
            ofProperties.requireNoProxy();
        }
    }

    /** Call it after the customizers. If one has set a server or a gateway, the application's settings do not matter. */
    public void setServerUnlessGiven(
            MailOutboxBuilder builder, @Nullable OAuthTokens oauth, ListableBeanFactory beans) {
        if (builder.hasServerOrGateway()) {
            return;
        }
        if (hasSource(beans)) {
            // It is looked up late, because it may depend on a bean that sends emails.
            SingletonSupplier<MailServerSource> source =
                    SingletonSupplier.of(() -> beans.getBean(MailServerSource.class));
            builder.smtpSource(() -> source.obtain().current());
            return;
        }
        if (senderProblem != null) {
            throw senderProblem;
        }
        String bundle = isConfiguredHost() ? properties.ssl().bundle() : null;
        settings.server(ofProperties, oauth)
                .map(server -> bundle == null
                        ? server
                        : server.trusting(beans.getBean(SslBundles.class)
                                .getBundle(bundle)
                                .createSslContext()))
                .ifPresent(builder::smtp);
        senders.freezeSettings();
    }

    /** Whether the application declares a {@link MailServerSource} bean. */
    public static boolean hasSource(ListableBeanFactory beans) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, MailServerSource.class).length > 0;
    }

    private boolean isConfiguredHost() {
        return ofProperties.host().isEmpty() || settings.host().equals(ofProperties.host());
    }
}
