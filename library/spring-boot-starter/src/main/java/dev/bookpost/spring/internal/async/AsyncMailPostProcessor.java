package dev.bookpost.spring.internal.async;

import dev.bookpost.spring.internal.sender.BeanUsage;
import dev.bookpost.spring.internal.transaction.AsyncCall;
import dev.bookpost.spring.internal.transaction.OutboxConnections;
import dev.bookpost.spring.internal.transaction.Trigger;
import java.util.Optional;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.NullMarked;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/**
 * Carries the caller's transaction across each {@code @Async} method, so that the method's emails can wait for its outcome. It has
 * no order, so that it runs after the post-processor that creates their proxies.
 */
@NullMarked
public final class AsyncMailPostProcessor implements BeanPostProcessor {

    private static final String CALLER = Trigger.class.getName();

    private final Supplier<Optional<OutboxConnections>> connections;

    /** Takes the outbox's connections, once they exist. */
    public AsyncMailPostProcessor(Supplier<Optional<OutboxConnections>> connections) {
        this.connections = connections;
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
    private void intercept(Advised proxy, AsyncAnnotationAdvisor async, String bean) {
        MethodInterceptor onCallersThread = call -> {
            Trigger.ofThisThread(() -> bean + "." + call.getMethod().getName())
                    .ifPresent(caller -> ((ProxyMethodInvocation) call).setUserAttribute(CALLER, caller));
            return call.proceed();
        };
        MethodInterceptor onExecutorsThread = call ->
                AsyncCall.run(call, (Trigger) ((ProxyMethodInvocation) call).getUserAttribute(CALLER), connections);
        proxy.addAdvisor(proxy.indexOf(async), new DefaultPointcutAdvisor(async.getPointcut(), onCallersThread));
        proxy.addAdvisor(proxy.indexOf(async) + 1, new DefaultPointcutAdvisor(async.getPointcut(), onExecutorsThread));
    }
}
