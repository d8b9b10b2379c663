package dev.bookpost.spring;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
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
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.ClassUtils;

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

    MailSenders(ConfigurableListableBeanFactory beans, OutboxProperties properties) {
        this.beans = beans;
        replacesSender = properties.mailSender();
        chosenName = properties.mailSenderBean();
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!replacesSender || !(bean instanceof JavaMailSender) || name.startsWith("scopedTarget.")) {
            return bean;
        }
        initialized.add(name);
        if (!(bean instanceof JavaMailSenderImpl sender) || (chosenName != null && !chosenName.equals(name))) {
            return bean;
        }
        requireStandardBehaviour(sender, name);
        OutboxMailSender queueing = new OutboxMailSender(sender, beans.getBeanProvider(TransactionalOutbox.class));
        wrapped.put(name, queueing);
        ProxyFactory proxy = new ProxyFactory(sender);
        proxy.setProxyTargetClass(true); // it can still be injected as a JavaMailSenderImpl
        proxy.addAdvice((MethodInterceptor) call -> call.getMethod().getName().equals("send")
                ? AopUtils.invokeJoinpointUsingReflection(queueing, call.getMethod(), call.getArguments())
                : call.proceed());
        return proxy.getProxy(beans.getBeanClassLoader());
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
        Map<String, JavaMailSender> all = new TreeMap<>(beans.getBeansOfType(JavaMailSender.class, false, true));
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
            choose(null)
                    .ifPresent(sender -> wrapped.forEach((name, queueing) -> {
                        if (queueing.hasChanged()) {
                            throw new OutboxSetupException(
                                    "The settings of the mail sender '" + name
                                            + "' were changed after the bean was created, so the outbox does not have them.",
                                    "Set them in the bean's @Bean method, or in the spring.mail properties.");
                        }
                    }));
        }
    }
}
