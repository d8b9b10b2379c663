package dev.bookpost.spring;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Sees the calls to one bean's {@code @Async} methods while they are still on the caller's thread. If that has a writable
 * transaction, the call waits for the commit, or else is logged once, because a rollback would not stop its email.
 */
@NullMarked
final class AsyncMailInterceptor implements MethodInterceptor {

    private static final Logger log = LoggerFactory.getLogger(NonAtomicSends.class);

    private final String bean;
    private final boolean waitsForCommit;
    private final Set<Method> reported = ConcurrentHashMap.newKeySet();

    AsyncMailInterceptor(String bean, boolean waitsForCommit) {
        this.bean = bean;
        this.waitsForCommit = waitsForCommit;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        if (!TransactionalOutbox.isTransactionOpen()
                || TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                || TransactionStates.haveAllEnded()) {
            return call.proceed();
        }
        Method method = call.getMethod();
        String name = bean + "." + method.getName();
        // A caller that waits for a Future would never reach its commit.
        boolean canWait = method.getReturnType() == void.class
                || method.getReturnType().getName().equals("kotlin.Unit");
        if (waitsForCommit && canWait) {
            TransactionSynchronizationManager.registerSynchronization(new DeferredCall(name, call));
            return null;
        }
        if (reported.add(method)) {
            log.warn(
                    "A transaction has called the @Async method {}. An email that it sends from another thread is not atomic with that"
                            + " transaction, and is sent even after a rollback. {} Or make a void method wait for the commit,"
                            + " with bookpost.outbox.async-after-commit=true. See docs/transactions.md.",
                    name,
                    NonAtomicSends.ADVICE);
        }
        return call.proceed();
    }
}
