package dev.bookpost.spring.internal.sender;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.spring.internal.config.OutboxProperties;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.transaction.EmailBatch;
import java.lang.reflect.Modifier;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the application's mail sender whose settings the outbox takes over, and makes that sender enqueue.
 *
 * <p>If neither {@code mail-sender} nor {@code mail-sender-bean} is set, and a bean names another server than
 * {@code spring.mail.host}, the outbox uses {@code spring.mail.host}.
 */
@NullMarked
public final class MailSenders implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

    static final String USE_SOURCE =
            "If the mail server can change while the application runs, declare a MailServerSource bean instead. See docs/operating/smtp.md#changing-the-server-at-run-time.";

    private static final Logger log = LoggerFactory.getLogger(MailSenders.class);
    private static final String NAME_PROPERTY = "bookpost.outbox.mail-sender-bean";
    private static final String CHOOSE_ONE = "Set " + NAME_PROPERTY
            + " to the name of the one that the outbox should use. The others keep sending directly.";

    private final ConfigurableListableBeanFactory beans;
    private final boolean replacesSender;
    private final @Nullable String chosenName;
    private final Map<String, OutboxMailSender> wrapped = new ConcurrentHashMap<>();
    private final SpiedSenders spies;
    private final OptionHeaders options;
    private final Class<?> outboxType;
    private final SingletonSupplier<List<MessageStep>> customizers;

    /** Looked up late, because the outbox needs the sender's settings first. */
    private final SingletonSupplier<Consumer<EmailBatch>> outbox;

    public MailSenders(
            ConfigurableListableBeanFactory beans,
            OutboxProperties properties,
            OutboxBean<?> outboxBean,
            Supplier<List<MessageStep>> customizers,
            InstantSource clock) {
        this.beans = beans;
        outbox = SingletonSupplier.of(() -> outboxBean.lookUp(beans));
        this.customizers = SingletonSupplier.of(customizers);
        outboxType = outboxBean.type();
        replacesSender = properties.mailSender();
        chosenName = properties.mailSenderBean();
        options = OptionHeaders.of(properties.expireAfter(), this.customizers, clock);
        spies = new SpiedSenders(
                new BeanUsage(beans),
                properties.capturesAll() || properties.allowedRecipients() != null,
                sender -> new OutboxMailSender(sender, options, outbox));
    }

    /** Comes before the application's post-processors, so that what they wrap around the sender keeps working. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof JavaMailSender sender) || !isToReplace(name, sender)) {
            return bean;
        }
        if (isLeftAlone(sender)) {
            spies.onCreated(name, sender, this::routeSpies);
            return bean;
        }
        OutboxMailSender queueing = new OutboxMailSender(sender, options, outbox);
        if (wrapped.put(name, queueing) == null) {
            warnAboutOtherMethods(sender, name);
        }
        return queueing.proxy(beans.getBeanClassLoader());
    }

    private boolean isToReplace(String name, JavaMailSender sender) {
        if (!replacesSender || !beans.containsBean(name) || name.startsWith("scopedTarget.")) {
            return false;
        }
        return chosenName == null
                ? SenderClasses.isStandard(sender.getClass()) || !delegatesToWrapped(name)
                : chosenName.equals(name);
    }

    /** Whether capture or an allow-list is on. It creates the outbox if necessary. */
    boolean restrictsDelivery() {
        return beans.getBeanProvider(JdbcMailOutbox.class).stream()
                .anyMatch(each -> each.captureMode() != CaptureMode.OFF);
    }

    /** Makes the spies send through the outbox if that restricts delivery, and otherwise directly. */
    public void routeSpies() {
        if (restrictsDelivery()) {
            senders().forEach((name, sender) -> {
                if (isToReplace(name, sender) && !isCapturedSpy(name)) {
                    spies.capture(name, sender);
                }
            });
        } else {
            spies.sendDirectly();
        }
    }

    /** Whether this bean is a spy whose real calls enqueue. */
    boolean isCapturedSpy(String name) {
        return spies.captured().containsKey(name);
    }

    private static void warnAboutOtherMethods(JavaMailSender sender, String name) {
        SenderClasses.ownSendingMethods(sender.getClass())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !OutboxMailSender.isSend(method))
                .forEach(method -> log.warn(
                        "The method {} of the mail sender '{}' is not part of JavaMailSender, so it bypasses the outbox",
                        method.getName(),
                        name));
    }

    private boolean isSingleton(String name) {
        return beans.containsBean(name) && beans.isSingleton(name);
    }

    /** Users' tests replace the sender with a Mockito mock or spy, and verify the calls that it gets. A spy that would not be replaced anyway still gives the outbox its mail server. */
    private boolean isLeftAlone(Object sender) {
        return (replacesSender && Mocks.isMockOrSpy(sender))
                || sender.getClass().getName().contains("$MockitoMock$")
                || (sender instanceof JavaMailSenderImpl standard && Objects.isNull(standard.getSession()));
    }

    /**
     * Returns the sender whose settings apply, or nothing if the {@code spring.mail} properties do.
     *
     * @param configuredHost the value of {@code spring.mail.host}
     * @throws OutboxSetupException if it is not clear which sender that is, or its settings cannot be read
     */
    public Optional<JavaMailSenderImpl> choose(@Nullable String configuredHost) {
        return chooseName(configuredHost)
                .map(this::readable)
                .or(() -> spies.captured().values().stream().findAny().map(queueing ->
                        (JavaMailSenderImpl) queueing.original()));
    }

    private Optional<String> chooseName(@Nullable String configuredHost) {
        Map<String, JavaMailSender> all = senders();
        if (chosenName != null) {
            if (all.containsKey(chosenName)) {
                return isLeftAlone(all.get(chosenName)) ? Optional.empty() : Optional.of(chosenName);
            }
            throw new OutboxSetupException(
                    "There is no JavaMailSender bean named '" + chosenName + "'. The mail senders are " + all.keySet()
                            + ".",
                    CHOOSE_ONE);
        }
        List<String> candidates = all.keySet().stream()
                .filter(name -> replacesSender
                        ? wrapped.containsKey(name)
                        : all.get(name) instanceof JavaMailSenderImpl sender
                                && !isLeftAlone(sender)
                                && isFor(sender, configuredHost))
                .toList();
        if (candidates.size() > 1) {
            throw new OutboxSetupException("The application has several mail senders: " + candidates + ".", CHOOSE_ONE);
        }
        return candidates.stream().findFirst();
    }

    private Map<String, JavaMailSender> senders() {
        Map<String, JavaMailSender> all = new TreeMap<>();
        for (String name : beans.getBeanNamesForType(JavaMailSender.class)) {
            boolean mayBeReplaced = replacesSender && (chosenName == null || chosenName.equals(name));
            if (isSingleton(name) || (mayBeReplaced && !name.startsWith("scopedTarget."))) {
                instanceOf(name).ifPresent(sender -> all.put(name, sender));
            }
        }
        return all;
    }

    /** Skips a sender that needs the outbox only if it has no settings that would be missed. */
    private Optional<JavaMailSender> instanceOf(String name) {
        try {
            return Optional.of(beans.getBean(name, JavaMailSender.class));
        } catch (BeanCreationException e) {
            if (!e.contains(BeanCurrentlyInCreationException.class)) {
                throw e;
            }
            Class<?> type = requireNonNullElse(beans.getType(name), JavaMailSender.class);
            boolean mayHaveSettings = type.isInterface() || JavaMailSenderImpl.class.isAssignableFrom(type);
            if (mayHaveSettings && (chosenName == null || chosenName.equals(name))) {
                throw new OutboxSetupException(
                        "The outbox needs the settings of the mail sender '" + name
                                + "', but that bean or its configuration class depends on the outbox.",
                        "Make its @Bean method static, or move it to a configuration class of its own.");
            }
            return Optional.empty();
        }
    }

    /** Whether this bean was made to enqueue. A later post-processor may have replaced it. */
    boolean isWrapped(String name) {
        return wrapped.containsKey(name);
    }

    /** Call it when the outbox uses the chosen sender's settings. */
    void freezeSettings() {
        wrapped.values().forEach(OutboxMailSender::freezeSettings);
    }

    private static boolean isFor(JavaMailSenderImpl sender, @Nullable String host) {
        return !StringUtils.hasText(host)
                || new SenderSettings(sender)
                        .host()
                        .filter(host::equalsIgnoreCase)
                        .isPresent();
    }

    boolean delegatesToWrapped(String name) {
        return Stream.of(beans.getDependenciesForBean(name))
                .anyMatch(other -> isWrapped(other) || isCapturedSpy(other));
    }

    private JavaMailSenderImpl readable(String name) {
        OutboxMailSender queueing = wrapped.get(name);
        JavaMailSender sender = queueing == null ? beans.getBean(name, JavaMailSender.class) : queueing.original();
        if (!(sender instanceof JavaMailSenderImpl standard)) {
            throw unreadable(name, "is not a JavaMailSenderImpl");
        }
        if (!isSingleton(name)) {
            throw unreadable(name, "is not a singleton");
        }
        if (replacesSender && !SenderClasses.isStandard(sender.getClass())) { // it may not use those settings
            throw unreadable(
                    name,
                    "has its own method "
                            + SenderClasses.ownSendingMethods(sender.getClass())
                                    .toList()
                                    .getFirst()
                                    .getName());
        }
        return standard;
    }

    private static OutboxSetupException unreadable(String name, String reason) {
        return new OutboxSetupException(
                "The outbox cannot take over the settings of the mail sender '" + name + "', because it " + reason
                        + ".",
                "Set bookpost.outbox.url to your provider, and the outbox replaces that sender. Or make it delegate to"
                        + " an injected, plain JavaMailSenderImpl bean. " + USE_SOURCE);
    }

    /** Runs even if the application has its own outbox, which reads no settings. */
    @Override
    public void afterSingletonsInstantiated() {
        if (replacesSender) {
            chooseName(null);
            wrapped.forEach(this::finish);
            spies.captured().forEach(this::finish);
        }
    }

    private void finish(String name, OutboxMailSender queueing) {
        outbox.obtain();
        customizers.obtain();
        if (queueing.hasChanged()) {
            throw new OutboxSetupException(
                    "The settings of the mail sender '" + name
                            + "' were changed after the bean was created, so the outbox does not have them.",
                    "Set them in the bean's @Bean method, or in the spring.mail properties. " + USE_SOURCE);
        }
        // A bean can send while it is destroyed. No bean can be looked up by then, and the outbox must still be open.
        for (String outboxName : beans.getBeanNamesForType(outboxType)) {
            beans.registerDependentBean(outboxName, name);
        }
    }
}
