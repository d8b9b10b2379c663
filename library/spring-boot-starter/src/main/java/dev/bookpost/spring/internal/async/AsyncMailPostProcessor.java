package dev.bookpost.spring.internal.async;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.spring.internal.config.OutboxProperties;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import dev.bookpost.spring.internal.sender.BeanUsage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/**
 * Puts {@link AsyncMailInterceptor} around {@code @Async} methods, and decides which beans {@code async-after-commit} applies
 * to. It has no order, so that it runs after the post-processor that creates their proxies.
 *
 * <p>A bean that reaches the sender only by publishing an event or calling {@code getBean} is not found.
 */
@NullMarked
public final class AsyncMailPostProcessor implements BeanPostProcessor, SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger(AsyncMailPostProcessor.class);

    private final ConfigurableListableBeanFactory beans;
    private final OutboxProperties properties;
    private final Class<?> outboxType;
    private final BeanUsage usage;
    private final Set<String> asyncBeans = ConcurrentHashMap.newKeySet();
    private final Set<String> waitingBeans = new ConcurrentSkipListSet<>();
    private volatile boolean hasStarted;

    /** Takes the type of the bean through which an application enqueues without a mail sender. */
    public AsyncMailPostProcessor(
            ConfigurableListableBeanFactory beans, OutboxProperties properties, Class<?> outboxType) {
        this.beans = beans;
        this.properties = properties;
        this.outboxType = outboxType;
        usage = new BeanUsage(beans);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        BeanUsage.proxiesOf(bean).filter(proxy -> !proxy.isFrozen()).forEach(proxy -> {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor instanceof AsyncAnnotationAdvisor async) {
                    intercept(proxy, async, name);
                }
            }
        });
        return bean;
    }

    /** All {@code @Async} beans share Spring's advisor, so it must not be changed. */
    private void intercept(Advised proxy, AsyncAnnotationAdvisor async, String name) {
        MethodInterceptor before = new AsyncMailInterceptor(name, () -> waitingBeans.contains(name));
        MethodInterceptor after = AsyncMailInterceptor::runWithOrigin;
        proxy.addAdvisor(proxy.indexOf(async), new DefaultPointcutAdvisor(async.getPointcut(), before));
        proxy.addAdvisor(proxy.indexOf(async) + 1, new DefaultPointcutAdvisor(async.getPointcut(), after));
        if (asyncBeans.add(name) && mustWait(name)) { // a prototype bean is created many times
            waitingBeans.add(name);
            if (hasStarted) { // a lazy bean
                announce(List.of(name));
            }
        }
    }

    private boolean mustWait(String name) {
        return properties.asyncAfterCommit()
                && (properties.asyncBeans().isEmpty() ? usage.reaches(name, this::enqueues) : isListed(name));
    }

    private boolean enqueues(String name) {
        Class<?> type = usage.typeOf(name);
        return outboxType.isAssignableFrom(type)
                || (properties.mailSender()
                        && JavaMailSender.class.isAssignableFrom(type)
                        && name.equals(requireNonNullElse(properties.mailSenderBean(), name)));
    }

    private boolean isListed(String name) {
        String bean = name.replace("scopedTarget.", "");
        return Stream.concat(Stream.of(bean), Stream.of(beans.getAliases(bean)))
                .anyMatch(properties.asyncBeans()::contains);
    }

    @Override
    public void afterSingletonsInstantiated() {
        // A bean may reach the sender through one that did not exist yet.
        asyncBeans.stream().filter(this::mustWait).forEach(waitingBeans::add);
        hasStarted = true;
        if (properties.asyncAfterCommit()) {
            properties.asyncBeans().forEach(this::checkListedBean);
            announce(List.copyOf(waitingBeans));
        } else if (!properties.asyncBeans().isEmpty()) {
            log.warn("bookpost.outbox.async-beans has no effect without bookpost.outbox.async-after-commit=true");
        }
    }

    private void checkListedBean(String name) {
        if (!beans.containsBean(name)) {
            throw new OutboxSetupException(
                    "bookpost.outbox.async-beans lists '" + name + "', but there is no such bean.",
                    "List bean names. Those with @Async methods are " + new TreeSet<>(asyncBeans) + ".");
        }
        if (beans.containsSingleton(name)
                && !asyncBeans.contains(name)
                && !beans.containsBean("scopedTarget." + name)) {
            log.warn(
                    "bookpost.outbox.async-beans lists '{}', but that bean has no @Async proxy, so its calls do not wait for a commit",
                    name);
        }
    }

    private void announce(List<String> names) {
        boolean wereSearched = properties.asyncBeans().isEmpty();
        String effect = "The void @Async methods of " + names + " start after their caller's commit. Their calls are"
                + " dropped on a rollback. This is not atomic: a crash just after the commit loses the email.";
        if (names.isEmpty()) {
            if (wereSearched && !asyncBeans.isEmpty()) {
                log.warn("bookpost.outbox.async-after-commit has found no @Async bean that sends email yet."
                        + " List them in bookpost.outbox.async-beans");
            }
        } else if (wereSearched) {
            log.warn(
                    "{} These beans were chosen because they depend on the mail sender, even if they do other work, such as"
                            + " auditing. List those that only send email in bookpost.outbox.async-beans.",
                    effect);
        } else {
            log.info("{}", effect);
        }
    }
}
