package dev.bookpost.spring;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/**
 * Finds the beans whose {@code @Async} methods can send email, and puts {@link AsyncMailInterceptor} in front of those methods. It
 * has no order, so that it runs after the post-processor that creates their proxies.
 */
@NullMarked
final class AsyncMailPostProcessor implements BeanPostProcessor, SmartInitializingSingleton {

    private static final Logger log = LoggerFactory.getLogger(AsyncMailPostProcessor.class);

    private final ConfigurableListableBeanFactory beans;
    private final OutboxProperties properties;
    private final BeanUsage usage;
    private final Map<String, AsyncMailInterceptor> interceptors = new ConcurrentHashMap<>();
    private final Set<String> unrelated = ConcurrentHashMap.newKeySet();
    private volatile boolean hasStarted;

    AsyncMailPostProcessor(ConfigurableListableBeanFactory beans, OutboxProperties properties) {
        this.beans = beans;
        this.properties = properties;
        usage = new BeanUsage(beans);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Wrappers.proxiesOf(bean).filter(proxy -> !proxy.isFrozen()).forEach(proxy -> {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor instanceof AsyncAnnotationAdvisor async && sendsEmail(name)) {
                    // All @Async beans share that advisor, so it must not be changed.
                    proxy.addAdvisor(
                            proxy.indexOf(async),
                            new DefaultPointcutAdvisor(
                                    async.getPointcut(), interceptors.computeIfAbsent(name, this::interceptorFor)));
                }
            }
        });
        return bean;
    }

    /** Remembers the answer, because a prototype bean is created many times. */
    private boolean sendsEmail(String name) {
        if (unrelated.contains(name)) {
            return false;
        }
        boolean sends = interceptors.containsKey(name) || isListed(name) || usage.reaches(name, this::enqueues);
        if (!sends) {
            unrelated.add(name);
        }
        return sends;
    }

    private boolean enqueues(String name) {
        Class<?> type = usage.typeOf(name);
        return TransactionalOutbox.class.isAssignableFrom(type)
                || (properties.mailSender()
                        && JavaMailSender.class.isAssignableFrom(type)
                        && name.equals(requireNonNullElse(properties.mailSenderBean(), name)));
    }

    private boolean isListed(String name) {
        String bean = name.replace("scopedTarget.", "");
        return Stream.concat(Stream.of(bean), Stream.of(beans.getAliases(bean)))
                .anyMatch(properties.asyncBeans()::contains);
    }

    private boolean waitsForCommit(String name) {
        return properties.asyncAfterCommit() && (properties.asyncBeans().isEmpty() || isListed(name));
    }

    private AsyncMailInterceptor interceptorFor(String name) {
        if (hasStarted && waitsForCommit(name)) { // a lazy bean
            announce(List.of(name));
        }
        return new AsyncMailInterceptor(name, waitsForCommit(name));
    }

    @Override
    public void afterSingletonsInstantiated() {
        // A bean may reach the sender through one that did not exist yet.
        for (String name : List.copyOf(unrelated)) {
            unrelated.remove(name);
            Optional.ofNullable(beans.getSingleton(name)).ifPresent(bean -> postProcessAfterInitialization(bean, name));
        }
        hasStarted = true;
        if (properties.asyncAfterCommit()) {
            properties.asyncBeans().forEach(this::checkListedBean);
            announce(interceptors.keySet().stream()
                    .filter(this::waitsForCommit)
                    .sorted()
                    .toList());
        } else if (!properties.asyncBeans().isEmpty()) {
            log.warn("bookpost.outbox.async-beans has no effect without bookpost.outbox.async-after-commit=true");
        }
    }

    private void checkListedBean(String name) {
        if (!beans.containsBean(name)) {
            throw new OutboxSetupException(
                    "bookpost.outbox.async-beans lists '" + name + "', but there is no such bean.",
                    "List bean names, such as mailService.");
        }
        if (beans.containsSingleton(name)
                && !interceptors.containsKey(name)
                && !beans.containsBean("scopedTarget." + name)) {
            log.warn(
                    "bookpost.outbox.async-beans lists '{}', but that bean has no @Async proxy, so its calls do not wait for a commit",
                    name);
        }
    }

    private static void announce(List<String> names) {
        if (names.isEmpty()) {
            log.warn(
                    "bookpost.outbox.async-after-commit has found no @Async bean that sends email yet. You can list them in bookpost.outbox.async-beans");
        } else {
            log.info(
                    "The void @Async methods of {} start after their caller's commit, and not after a rollback."
                            + " This is not atomic: a crash just after the commit loses the email",
                    names);
        }
    }
}
