package dev.bookpost.spring.internal.async;

import dev.bookpost.spring.internal.transaction.AsyncOrigin;
import dev.bookpost.spring.internal.transaction.TransactionStates;
import java.lang.reflect.Method;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Sees the calls to one bean's {@code @Async} methods while they are still on the caller's thread. If that has a writable
 * transaction, the call either waits for the commit, or is marked so that an email from it causes a warning.
 *
 * <p>A method that returns a {@code Future} starts at once, because the caller may wait for it. With nested transactions on
 * two data sources, the call waits only for the inner one. Before Spring Boot 3.4, a call in a {@code NESTED} transaction
 * starts even if only that nested transaction rolled back.
 */
@NullMarked
record AsyncMailInterceptor(String bean, BooleanSupplier waitsForCommit) implements MethodInterceptor {

    private static final String ORIGIN = AsyncOrigin.class.getName();

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        ProxyMethodInvocation marked = (ProxyMethodInvocation) call;
        if (!isInWritableTransaction()) {
            marked.setUserAttribute(ORIGIN, AsyncOrigin.current().orElse(null)); // one @Async method may call another
            return call.proceed();
        }
        String name = bean + "." + call.getMethod().getName();
        boolean waits = waitsForCommit.getAsBoolean() && returnsNothing(call.getMethod());
        marked.setUserAttribute(ORIGIN, new AsyncOrigin(name, Thread.currentThread(), waits));
        if (!waits) {
            return call.proceed();
        }
        TransactionSynchronizationManager.registerSynchronization(new DeferredCall(name, call));
        return null;
    }

    /** Intercepts the same call on the executor's thread. */
    static @Nullable Object runWithOrigin(MethodInvocation call) throws Throwable {
        return AsyncOrigin.proceed(call, (AsyncOrigin) ((ProxyMethodInvocation) call).getUserAttribute(ORIGIN));
    }

    private static boolean isInWritableTransaction() {
        return TransactionStates.isTransactionOpen()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && !TransactionStates.haveAllEnded();
    }

    /** A caller that waits for a Future would never reach its commit. */
    private static boolean returnsNothing(Method method) {
        return method.getReturnType() == void.class
                || method.getReturnType().getName().equals("kotlin.Unit");
    }
}
