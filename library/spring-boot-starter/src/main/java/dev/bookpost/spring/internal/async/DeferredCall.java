package dev.bookpost.spring.internal.async;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A call to an {@code @Async} method, which is handed to its executor only if the caller's transaction commits.
 *
 * <p>If the executor rejects it, the call runs on the committing thread, which still holds its connection, and any exception
 * is only logged. An executor with a discard policy loses it silently.
 *
 * <p>A {@code TaskDecorator} copies the caller's locale, tenant or user as they are at the commit, not at the call.
 */
@NullMarked
final class DeferredCall implements TransactionSynchronization {

    private static final Logger log = LoggerFactory.getLogger(DeferredCall.class);
    private static final Set<String> REPORTED_AS_REJECTED = ConcurrentHashMap.newKeySet();

    private final String name;
    private final MethodInvocation call;
    private final Set<Object> laterSavepoints = new HashSet<>();
    private boolean isRolledBack;
    private boolean isCommitted;

    DeferredCall(String name, MethodInvocation call) {
        this.name = name;
        this.call = call;
    }

    /** Spring reports the savepoints of nested transactions since version 6.2. */
    @Override
    public void savepoint(Object savepoint) {
        laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        isRolledBack |= !laterSavepoints.contains(savepoint);
    }

    /** Spring also calls this for a method that has joined a finished transaction, whose status it then calls unknown. */
    @Override
    public void afterCommit() {
        isCommitted = true;
    }

    @Override
    public void afterCompletion(int status) {
        if (isRolledBack || status == STATUS_ROLLED_BACK) {
            log.info("The @Async method {} was not started, because its caller rolled back", name);
        } else if (isCommitted || status == STATUS_COMMITTED) {
            start();
        } else {
            log.error(
                    "The @Async method {} was not started, because it is unknown whether the transaction committed",
                    name);
        }
    }

    /**
     * Hides the finished transaction during the call. An executor may run the method on this thread, where it would join
     * that transaction, and nothing would commit its writes.
     */
    private void start() {
        Map<Object, Object> resources = Map.copyOf(TransactionSynchronizationManager.getResourceMap());
        resources.keySet().forEach(TransactionSynchronizationManager::unbindResourceIfPossible);
        TransactionSynchronizationManager.bindResource(
                this, name); // tells OutboxConnections that a connection is still held
        try {
            submitOrRun();
        } catch (Throwable e) {
            log.error("The transaction has committed, but the @Async method {} failed", name, e);
        } finally {
            TransactionSynchronizationManager.unbindResource(this);
            resources.forEach(TransactionSynchronizationManager::bindResource);
        }
    }

    /**
     * All calls of a transaction reach the executor at once, which can overflow its queue. A rejected call runs on this
     * thread. Waiting for room could deadlock, because this may be the executor's only thread.
     */
    private void submitOrRun() throws Throwable {
        try {
            call.proceed();
        } catch (RuntimeException rejected) { // not the method's own: Spring gives those to its exception handler
            if (REPORTED_AS_REJECTED.add(name)) {
                log.info(
                        "The executor rejected a call of the @Async method {}. Such calls run on the committing thread",
                        name);
            }
            call.proceed(); // continues after Spring's async interceptor, as the executor's task would have
        }
    }
}
