package dev.bookpost.spring.internal.sender;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.spring.internal.transaction.EmailBatch;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.eclipse.angus.mail.smtp.SMTPMessage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Does the work of a wrapped sender's {@code send} methods. Spring converts each message as usual, and this enqueues it.
 *
 * <p>The sender is wrapped, not replaced, so that its bean keeps its name, type and settings. Nothing that injects it has
 * to change, and the outbox cannot end up with weaker encryption.
 */
@NullMarked
final class OutboxMailSender extends JavaMailSenderImpl implements MethodInterceptor {

    private final JavaMailSender original;
    private final OptionHeaders options;
    private final Supplier<Consumer<EmailBatch>> outbox;
    private volatile @Nullable List<Object> settingsInUse;

    OutboxMailSender(JavaMailSender original, OptionHeaders options, Supplier<Consumer<EmailBatch>> outbox) {
        this.original = original;
        this.options = options;
        this.outbox = outbox;
        setDefaultEncoding("UTF-8");
        if (original instanceof JavaMailSenderImpl standard && StringUtils.hasText(standard.getHost())) {
            // Otherwise Jakarta Mail looks up this machine's name, for a Message-ID that is replaced anyway.
            standard.getSession().getProperties().putIfAbsent("mail.host", standard.getHost());
        }
    }

    JavaMailSender original() {
        return original;
    }

    /** Returns a stand-in for the original that enqueues. Where possible, it can still be injected by the original's class. */
    Object proxy(@Nullable ClassLoader loader) {
        boolean canOverride = Stream.of(original.getClass().getMethods())
                .noneMatch(method -> isSend(method) && Modifier.isFinal(method.getModifiers()));
        try {
            return proxy(canOverride, loader);
        } catch (AopConfigException finalClass) {
            return proxy(false, loader);
        }
    }

    private Object proxy(boolean asSubclass, @Nullable ClassLoader loader) {
        ProxyFactory proxy = new ProxyFactory(original);
        proxy.setProxyTargetClass(asSubclass);
        proxy.addAdvice(this);
        return proxy.getProxy(loader);
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        return isSend(call.getMethod())
                ? AopUtils.invokeJoinpointUsingReflection(
                        this,
                        JavaMailSender.class.getMethod("send", call.getMethod().getParameterTypes()),
                        call.getArguments())
                : call.proceed();
    }

    /** Whether the bean is a {@link #proxy}, or one of Spring's own proxies around it. */
    static boolean isQueueingProxy(Object bean) {
        return BeanUsage.proxiesOf(bean)
                .flatMap(proxy -> Stream.of(proxy.getAdvisors()))
                .anyMatch(advisor -> advisor.getAdvice() instanceof OutboxMailSender);
    }

    /** Whether this is one of the methods that the proxy replaces. */
    static boolean isSend(Method method) {
        return method.getName().equals("send")
                && ClassUtils.hasMethod(JavaMailSender.class, "send", method.getParameterTypes());
    }

    private Optional<SenderSettings> settings() {
        return original instanceof JavaMailSenderImpl standard
                ? Optional.of(new SenderSettings(standard))
                : Optional.empty();
    }

    /** Call it when the outbox has copied the original's settings, which must not change from then on. */
    void freezeSettings() {
        settingsInUse = settings().map(SenderSettings::fingerprint).orElse(null);
    }

    boolean hasChanged() {
        return settingsInUse != null && !settings().orElseThrow().fingerprint().equals(settingsInUse);
    }

    @Override
    public MimeMessage createMimeMessage() {
        return original instanceof JavaMailSenderImpl ? original.createMimeMessage() : super.createMimeMessage();
    }

    @Override
    protected void doSend(MimeMessage[] messages, Object @Nullable [] originalMessages) {
        MessageBatch batch = new MessageBatch(
                originalMessages == null ? messages : originalMessages,
                emails -> outbox.get().accept(emails));
        if (hasChanged()) {
            throw batch.refuseAll("The mail sender's server or login has changed since the application started, but"
                    + " the outbox would still use the old one. Restart the application with the new settings. "
                    + MailSenders.USE_SOURCE);
        }
        batch.enqueue(index -> toEmail(messages[index]));
    }

    /** The outbox adds a canonical envelope sender when it sends. Any other spelling has to be stored with the email. */
    private OutgoingEmail toEmail(MimeMessage message) throws IOException, MessagingException {
        OutgoingEmail email = options.toEmail(message);
        if (!(message instanceof SMTPMessage smtp && StringUtils.hasLength(smtp.getEnvelopeFrom()))) {
            settings()
                    .flatMap(SenderSettings::envelopeFrom)
                    .filter(given -> EmailAddress.parseAnyHost(given)
                            .filter(address -> address.value().equals(given))
                            .isEmpty())
                    .ifPresent(email::envelopeFrom);
        }
        return email;
    }
}
