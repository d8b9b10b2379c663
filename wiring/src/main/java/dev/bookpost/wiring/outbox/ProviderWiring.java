package dev.bookpost.wiring.outbox;

import dev.bookpost.application.outbox.dispatch.DecryptingGateway;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.Providers.NamedGateway;
import dev.bookpost.application.outbox.runtime.AllowListGateway;
import dev.bookpost.application.outbox.runtime.OutboxAdapters.DispatcherRole;
import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.contents.PayloadCipher;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.providers.EventParser;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.ProviderMatch;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.kafka.outbox.KafkaMailConsumer;
import dev.bookpost.kafka.outbox.KafkaMailPublisher;
import dev.bookpost.kafka.outbox.Topic;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.smtp.outbox.capture.CaptureGateway;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.smtp.outbox.mime.Composer;
import dev.bookpost.smtp.outbox.mime.MessageWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles the gateways of both the service and the library. Those that need closing are added to a {@link Running}. */
@NullMarked
public final class ProviderWiring {

    private static final Logger log = LoggerFactory.getLogger(ProviderWiring.class);

    private final ProviderChoice choice;
    private final OutboxOptions options;
    private final Composer composer;
    private final @Nullable EmailAddress sender;
    private final PayloadCipher cipher;
    private final OutboxStore store;
    private final UnaryOperator<MailGateway> tracing;
    private final @Nullable CaptureRepository captures;

    /** The server of the settings, or the latest one that a source has given. */
    private volatile @Nullable Relay primaryServer;

    /**
     * Logs a warning if any emails will be captured.
     *
     * @param sender the default sender, or null if every email has its own
     * @param tracing wraps each gateway that sends or captures
     */
    public ProviderWiring(
            ProviderChoice choice,
            OutboxOptions options,
            Composer composer,
            @Nullable EmailAddress sender,
            PayloadCipher cipher,
            OutboxStore store,
            UnaryOperator<MailGateway> tracing) {
        this.choice = choice;
        this.options = options;
        this.composer = composer;
        this.sender = sender;
        this.cipher = cipher;
        this.store = store;
        this.tracing = tracing;
        primaryServer = choice.source() == null ? choice.server() : null;
        captures = choice.captureMode() == CaptureMode.OFF ? null : store.captures();
        switch (choice.captureMode()) {
            case ALL ->
                log.warn(
                        "The outbox will send no emails. Its provider is capture://default, which stores them in the database");
            case ALLOW_LIST ->
                log.warn(
                        "The outbox will send only to the allowed recipients, and capture its other emails in the database");
            case OFF -> {}
        }
    }

    /** Returns a parser for each provider whose URL sets up a webhook. */
    public List<EventParser> eventParsers(Clock clock) {
        return choice.urls()
                .flatMap(url -> ApiProviders.events(url, clock).stream())
                .toList();
    }

    /** Returns who runs the primary, even if no URL has selected that provider. It is empty for a gateway, and for capture. */
    public Optional<Provider> primaryProvider() {
        ProviderUrl url = choice.url();
        if (choice.gateway() != null || (url != null && url.isCapture())) {
            return Optional.empty();
        }
        return url == null
                ? Optional.ofNullable(primaryServer)
                        .map(server -> ProviderMatch.ofServer(server.host(), server.user())
                                .owner())
                : Optional.of(url.owner());
    }

    /** Opens the providers for sending without Kafka. */
    public Providers open(Running running) {
        return openSenders(running).wrapAll(allowList());
    }

    /**
     * Opens what each role sends through. A publisher captures too, because the consumer may be a process without the
     * allow-list.
     *
     * @param topic is opened only for a publisher or a consumer
     */
    public Map<DispatcherRole, Providers> open(Set<DispatcherRole> roles, Supplier<Topic> topic, Running running) {
        Map<DispatcherRole, Providers> byRole = new EnumMap<>(DispatcherRole.class);
        Topic opened = roles.contains(DispatcherRole.PUBLISHER) || roles.contains(DispatcherRole.CONSUMER)
                ? running.add(topic.get())
                : null;
        if (roles.contains(DispatcherRole.PUBLISHER)) {
            Duration checkAfter = options.rules().checkPublicationAfter();
            KafkaMailPublisher publisher = running.add(new KafkaMailPublisher(opened, checkAfter));
            byRole.put(DispatcherRole.PUBLISHER, Providers.unnamed(publisher).claimingFrom(publisher));
        }
        if (roles.contains(DispatcherRole.DISPATCHER) || roles.contains(DispatcherRole.CONSUMER)) {
            Providers senders = openSenders(running);
            if (roles.contains(DispatcherRole.DISPATCHER)) {
                byRole.put(DispatcherRole.DISPATCHER, senders);
            }
            if (roles.contains(DispatcherRole.CONSUMER)) {
                KafkaMailConsumer consumer = running.add(
                        new KafkaMailConsumer(opened, senders.primary().gateway()));
                byRole.put(
                        DispatcherRole.CONSUMER,
                        senders.wrapPrimary(next -> consumer).claimingFrom(consumer));
            }
        }
        UnaryOperator<MailGateway> allowList = allowList();
        byRole.replaceAll((role, providers) -> providers.wrapAll(allowList));
        return byRole;
    }

    private UnaryOperator<MailGateway> allowList() {
        if (captures == null) {
            return UnaryOperator.identity();
        }
        MailGateway capture = forStoredEmails(openCapture());
        return next -> new AllowListGateway(choice::allows, next, capture);
    }

    private Providers openSenders(Running running) {
        ProviderUrl fallback = choice.fallbackUrl();
        return new Providers(
                        openPrimary(running),
                        fallback == null ? null : openUrl(fallback, choice.fallbackOptions(), running))
                .wrapAll(this::forStoredEmails);
    }

    private MailGateway forStoredEmails(MailGateway gateway) {
        return tracing.apply(
                new DecryptingGateway(gateway, cipher, options.rules().retryDelay()));
    }

    private NamedGateway openPrimary(Running running) {
        if (choice.gateway() != null) {
            return new NamedGateway("custom", choice.gateway());
        }
        if (choice.url() != null) {
            return openUrl(choice.url(), choice.options(), running);
        }
        ServerSource source = choice.source();
        if (source != null) {
            return new NamedGateway(
                    Provider.SMTP.id(),
                    running.add(new ChangingServerGateway(
                            source,
                            answer -> connect(answer.relay(), choice.with(answer)),
                            () -> hasEmails(source.clock()),
                            choice.options().combinedRecipients())));
        }
        Relay server = choice.server();
        if (server == null) {
            throw new IllegalStateException("No mail server is configured. Call smtp(...) or url(...) on the builder,"
                    + " or set spring.mail.host or bookpost.outbox.url.");
        }
        return new NamedGateway(
                ProviderMatch.ofServer(server.host(), server.user()).selected().id(),
                running.add(connect(server, choice)));
    }

    private SmtpMailGateway connect(Relay server, ProviderChoice chosen) {
        primaryServer = server;
        return new SmtpMailGateway(
                server,
                sender,
                composer,
                options.dispatching().sendDeadline(),
                chosen.options(),
                chosen.configure(SmtpProvider.of(server)));
    }

    /** Whether emails are due or held. With a fallback they are due only for a moment, so those that were just sent count too. */
    private boolean hasEmails(InstantSource clock) {
        OutboxActivity activity = store.activitySince(clock.instant().minus(ServerLookup.REUSE_FOR.multipliedBy(2)));
        return activity.waiting() > 0 || (choice.fallbackUrl() != null && activity.sent() > 0);
    }

    private NamedGateway openUrl(ProviderUrl url, SmtpOptions smtp, Running running) {
        if (url.isCapture()) {
            return new NamedGateway(url.name(), openCapture());
        }
        Duration deadline = options.dispatching().sendDeadline();
        MailGateway gateway = url.isSmtp()
                ? running.add(SmtpProviders.gateway(url, sender, composer, deadline, smtp, choice::configure))
                : running.add(ApiProviders.gateway(
                        url, SmtpProviders.emails(composer, sender, smtp), deadline, smtp.finalReplyTimeout()));
        return new NamedGateway(url.name(), gateway);
    }

    private MailGateway openCapture() {
        return new CaptureGateway(
                MessageWriter.withDates(composer, sender, choice.options().messages()),
                Objects.requireNonNull(captures),
                cipher);
    }
}
