package dev.bookpost.spring;

import java.lang.reflect.Method;
import java.util.Optional;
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
 */
@NullMarked
record AsyncMailInterceptor(String bean, BooleanSupplier waitsForCommit) implements MethodInterceptor {

    /**
     * The call with which work has left a transaction.
     *
     * @param method such as {@code mailService.welcome}
     * @param caller the transaction's thread, on which some executors run the method
     */
    record Origin(String method, Thread caller, boolean waitedForCommit) {}

    private static final String ORIGIN = Origin.class.getName();
    private static final ThreadLocal<@Nullable Origin> CURRENT = new ThreadLocal<>();

    /** Returns the origin of the {@code @Async} method that this thread is running, if a transaction has started it. */
    static Optional<Origin> currentOrigin() {
        return Optional.ofNullable(CURRENT.get());
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        ProxyMethodInvocation marked = (ProxyMethodInvocation) call;
        if (!isInWritableTransaction()) {
            marked.setUserAttribute(ORIGIN, CURRENT.get()); // one @Async method may call another
            return call.proceed();
        }
        String name = bean + "." + call.getMethod().getName();
        boolean waits = waitsForCommit.getAsBoolean() && returnsNothing(call.getMethod());
        marked.setUserAttribute(ORIGIN, new Origin(name, Thread.currentThread(), waits));
        if (!waits) {
            return call.proceed();
        }
        TransactionSynchronizationManager.registerSynchronization(new DeferredCall(name, call));
        return null;
    }

    /** Intercepts the same call on the executor's thread. */
    static @Nullable Object runWithOrigin(MethodInvocation call) throws Throwable {
        Origin outer = CURRENT.get();
        CURRENT.set((Origin) ((ProxyMethodInvocation) call).getUserAttribute(ORIGIN));
        try {
            return call.proceed();
        } finally {
            CURRENT.set(outer);
        }
    }

    private static boolean isInWritableTransaction() {
        return TransactionalOutbox.isTransactionOpen()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && !TransactionStates.haveAllEnded();
    }

    /** A caller that waits for a Future would never reach its commit. */
    private static boolean returnsNothing(Method method) {
        return method.getReturnType() == void.class
                || method.getReturnType().getName().equals("kotlin.Unit");
    }
}
