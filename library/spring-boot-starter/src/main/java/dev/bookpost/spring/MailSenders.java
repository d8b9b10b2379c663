package dev.bookpost.spring;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Finds the application's mail sender whose settings the outbox takes over, and makes that sender enqueue. */
@NullMarked
final class MailSenders implements BeanPostProcessor, SmartInitializingSingleton {

    private static final String NAME_PROPERTY = "bookpost.outbox.mail-sender-bean";
    private static final String CHOOSE_ONE = "Set " + NAME_PROPERTY
            + " to the name of the one that the outbox should use. The others keep sending directly.";

    private final ConfigurableListableBeanFactory beans;
    private final boolean replacesSender;
    private final @Nullable String chosenName;
    private final Map<String, OutboxMailSender> wrapped = new ConcurrentHashMap<>();

    /** A mock that a test registers is not initialized by Spring, and is left as it is. */
    private final Set<String> initialized = ConcurrentHashMap.newKeySet();

    /** Looked up late, because the outbox needs the sender's settings first. */
    private final SingletonSupplier<TransactionalOutbox> outbox;

    MailSenders(ConfigurableListableBeanFactory beans, OutboxProperties properties) {
        this.beans = beans;
        outbox = SingletonSupplier.of(() -> beans.getBean(TransactionalOutbox.class));
        replacesSender = properties.mailSender();
        chosenName = properties.mailSenderBean();
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!replacesSender || !(bean instanceof JavaMailSender) || !isSingleton(name) || isMock(bean)) {
            return bean;
        }
        initialized.add(name);
        if (!(bean instanceof JavaMailSenderImpl sender) || (chosenName != null && !chosenName.equals(name))) {
            return bean;
        }
        requireStandardBehaviour(sender, name);
        OutboxMailSender queueing = new OutboxMailSender(sender, outbox);
        wrapped.put(name, queueing);
        ProxyFactory proxy = new ProxyFactory(sender);
        proxy.setProxyTargetClass(true); // it can still be injected as a JavaMailSenderImpl
        proxy.addAdvice((MethodInterceptor) call -> call.getMethod().getName().equals("send")
                ? AopUtils.invokeJoinpointUsingReflection(queueing, call.getMethod(), call.getArguments())
                : call.proceed());
        return proxy.getProxy(beans.getBeanClassLoader());
    }

    private boolean isSingleton(String name) {
        return beans.containsBean(name) && beans.isSingleton(name);
    }

    /** Users' tests replace the sender with a Mockito mock, which has no settings to read. */
    private static boolean isMock(Object sender) {
        return sender.getClass().getName().contains("$MockitoMock$")
                || (sender instanceof JavaMailSenderImpl standard && Objects.isNull(standard.getSession()));
    }

    /** A subclass could send in a way of its own, which the outbox would either skip or not see. */
    private static void requireStandardBehaviour(JavaMailSenderImpl sender, String name) {
        for (Class<?> type = ClassUtils.getUserClass(sender);
                type != JavaMailSenderImpl.class;
                type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().matches("(?i)(?!get|set|is).*send.*|(get|connect)Transport")
                        && !method.isSynthetic()) {
                    throw new OutboxSetupException(
                            "The mail sender '" + name + "' has its own method " + method.getName()
                                    + ", so the outbox cannot take its place.",
                            "Move that code to a JavaMailSender that delegates to a plain JavaMailSenderImpl bean.");
                }
            }
        }
    }

    /**
     * Returns the sender whose settings apply, or nothing if the {@code spring.mail} properties do.
     *
     * @param configuredHost the value of {@code spring.mail.host}
     * @throws OutboxSetupException if it is not clear which sender that is
     */
    Optional<JavaMailSenderImpl> choose(@Nullable String configuredHost) {
        Map<String, JavaMailSender> all = senders();
        if (chosenName != null) {
            if (all.get(chosenName) instanceof JavaMailSenderImpl sender) {
                return Optional.of(sender);
            }
            throw new OutboxSetupException(
                    "There is no JavaMailSenderImpl bean named '" + chosenName + "'. The mail senders are "
                            + all.keySet() + ".",
                    CHOOSE_ONE);
        }
        List<String> candidates = all.keySet().stream()
                .filter(name -> replacesSender
                        ? initialized.contains(name) && !delegatesToWrapped(name)
                        : all.get(name) instanceof JavaMailSenderImpl sender && isFor(sender, configuredHost))
                .toList();
        if (candidates.size() > 1) {
            throw new OutboxSetupException("The application has several mail senders: " + candidates + ".", CHOOSE_ONE);
        }
        return candidates.stream().findFirst().map(name -> readable(name, requireNonNull(all.get(name))));
    }

    private Map<String, JavaMailSender> senders() {
        Map<String, JavaMailSender> all = new TreeMap<>();
        for (String name : beans.getBeanNamesForType(JavaMailSender.class)) {
            if (isSingleton(name)) {
                instanceOf(name).filter(sender -> !isMock(sender)).ifPresent(sender -> all.put(name, sender));
            } else if (replacesSender && chosenName == null && !name.startsWith("scopedTarget.")) {
                throw new OutboxSetupException(
                        "The mail sender '" + name
                                + "' is not a singleton, so the outbox cannot take over its settings.",
                        CHOOSE_ONE);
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

    /** Whether a test has replaced a sender with a mock. */
    boolean hasMock() {
        return Stream.of(beans.getBeanNamesForType(JavaMailSender.class))
                .map(beans::getSingleton)
                .anyMatch(sender -> sender != null && isMock(sender));
    }

    private static boolean isFor(JavaMailSenderImpl sender, @Nullable String host) {
        return host == null
                || new SenderSettings(sender)
                        .host()
                        .filter(host::equalsIgnoreCase)
                        .isPresent();
    }

    private boolean delegatesToWrapped(String name) {
        return !wrapped.containsKey(name)
                && Stream.of(beans.getDependenciesForBean(name)).anyMatch(wrapped::containsKey);
    }

    private static JavaMailSenderImpl readable(String name, JavaMailSender sender) {
        if (sender instanceof JavaMailSenderImpl standard) {
            return standard;
        }
        throw new OutboxSetupException(
                "The outbox cannot read the settings of the mail sender '" + name
                        + "', because it is not a JavaMailSenderImpl.",
                "Declare the JavaMailSenderImpl that it delegates to as a bean, and inject it. Or set"
                        + " bookpost.outbox.mail-sender=false, and enqueue with TransactionalOutbox.");
    }

    /** Runs even if the application has its own outbox, which reads no settings. */
    @Override
    public void afterSingletonsInstantiated() {
        if (replacesSender) {
            choose(null);
            wrapped.forEach(this::finish);
        }
    }

    private void finish(String name, OutboxMailSender queueing) {
        if (queueing.hasChanged()) {
            throw new OutboxSetupException(
                    "The settings of the mail sender '" + name
                            + "' were changed after the bean was created, so the outbox does not have them.",
                    "Set them in the bean's @Bean method, or in the spring.mail properties.");
        }
        // A bean can send while it is destroyed. No bean can be looked up by then, and the outbox must still be open.
        outbox.obtain();
        for (String outboxName : beans.getBeanNamesForType(TransactionalOutbox.class)) {
            beans.registerDependentBean(outboxName, name);
        }
    }
}
