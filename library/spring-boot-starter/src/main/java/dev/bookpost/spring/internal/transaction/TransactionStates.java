package dev.bookpost.spring.internal.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Learns from the application's transaction managers which of a thread's JDBC transactions have ended.
 *
 * <p>Spring keeps a transaction's connection on the thread while its AFTER_COMMIT and AFTER_ROLLBACK listeners run. A
 * {@code @Transactional} mail service that they call joins that finished transaction, so nothing would commit its email.
 * The state of a manager that is not a bean stays unknown.
 */
@NullMarked
public final class TransactionStates implements BeanPostProcessor, TransactionExecutionListener {

    enum State {
        OPEN,
        ENDED,
        UNKNOWN
    }

    enum Callback {
        NONE,
        /** A hand-written {@code afterCommit()}. */
        AFTER_COMMIT,
        /** This includes the listeners of every phase that follows a transaction, even {@code AFTER_COMMIT}. */
        AFTER_COMPLETION
    }

    /**
     * A known manager's transaction. A JDBC manager reuses the connection holder of JPA's transaction, whether that is open or has ended.
     *
     * @param outer is the one that had the holder before, and gets it back
     */
    private record Known(
            State state, boolean isJdbc, @Nullable Known outer) {}

    /** Spring binds transactions to threads, and no parameter leads from its listeners to {@code JavaMailSender.send}. */
    private static final ThreadLocal<Map<Object, Known>> BY_HOLDER = ThreadLocal.withInitial(WeakHashMap::new);

    /** The commits and rollbacks that this thread is in, innermost first. */
    private static final ThreadLocal<Deque<Ending>> ENDINGS = ThreadLocal.withInitial(ArrayDeque::new);

    /** @param listeners are given the failure that it ends with, or null */
    record Ending(TransactionExecution transaction, boolean isCommit, List<Consumer<@Nullable Throwable>> listeners) {}

    /** Returns the state of this thread's transaction on the data source. */
    static State of(DataSource dataSource) {
        return of(dataSource, TransactionSynchronizationManager.getResource(dataSource));
    }

    private static State of(Object key, @Nullable Object holder) {
        Known known = BY_HOLDER.get().get(holder);
        if (known == null) {
            return State.UNKNOWN;
        }
        boolean isReusedByUnknownManager = known.state() == State.ENDED
                && !known.isJdbc()
                && key instanceof DataSource dataSource
                && new ThreadConnection(dataSource).hasJdbcTransaction();
        return isReusedByUnknownManager ? State.UNKNOWN : known.state();
    }

    /** Whether Spring has a transaction on this thread. It still has one while its after-commit callbacks run. */
    public static boolean isTransactionOpen() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive();
    }

    /** Returns the innermost callback of a finished transaction that this thread is in. It knows every manager. */
    static Callback currentCallback() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(
                                frame -> frame.getClassName().equals(TransactionSynchronizationUtils.class.getName())
                                        && frame.getMethodName().startsWith("invokeAfter"))
                        .findFirst())
                .map(frame -> frame.getMethodName().equals("invokeAfterCommit")
                        ? Callback.AFTER_COMMIT
                        : Callback.AFTER_COMPLETION)
                .orElse(Callback.NONE);
    }

    /** Whether this thread has a finished transaction, and none that is known to be open. */
    public static boolean haveAllEnded() {
        List<State> states = TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .map(bound -> of(bound.getKey(), bound.getValue()))
                .toList();
        return states.contains(State.ENDED) && !states.contains(State.OPEN);
    }

    /** Returns the state of the innermost transaction. */
    static State ofInnermost() {
        return TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(End.class::isInstance)
                .map(end -> BY_HOLDER.get().get(((End) end).holder()))
                .filter(Objects::nonNull)
                .map(Known::state)
                .findFirst()
                .orElse(State.UNKNOWN);
    }

    /** Returns the connections on this thread, except those of a transaction around the innermost one. */
    static Stream<ConnectionHolder> holdersOfInnermost() {
        List<TransactionSynchronization> innermost = TransactionSynchronizationManager.getSynchronizations();
        return TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .filter(bound -> bound.getValue() instanceof ConnectionHolder)
                .filter(bound -> of(bound.getKey(), bound.getValue()) == State.UNKNOWN
                        || innermost.contains(new End(bound.getValue())))
                .map(bound -> (ConnectionHolder) bound.getValue());
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AbstractPlatformTransactionManager manager && !AopUtils.isAopProxy(bean)) {
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.removeIf(TransactionStates.class::isInstance); // several contexts may share a manager
            listeners.add(this); // the manager's own list may be unmodifiable
            manager.setTransactionExecutionListeners(listeners);
        }
        return bean;
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        ConnectionHolder holder = failure == null ? holderOfNew(transaction) : null;
        if (holder != null) {
            boolean isJdbc = holder.isSynchronizedWithTransaction(); // JPA's manager leaves that mark off
            Known outer = BY_HOLDER.get().get(holder);
            BY_HOLDER.get().put(holder, new Known(State.OPEN, isJdbc, outer));
            TransactionSynchronizationManager.registerSynchronization(new End(holder));
        }
        if (failure == null
                && transaction instanceof DefaultTransactionStatus status
                && status.isNewSynchronization()
                && !status.isReadOnly()) {
            AsyncCall.undecided().ifPresent(call -> call.onBegin(status));
        }
    }

    private static void update(@Nullable Object holder, UnaryOperator<Known> change) {
        BY_HOLDER.get().computeIfPresent(holder, (same, known) -> change.apply(known));
    }

    /** Returns null if the transaction has joined another, or has no JDBC connection. */
    private static @Nullable ConnectionHolder holderOfNew(TransactionExecution transaction) {
        return transaction instanceof DefaultTransactionStatus status
                        && status.isNewTransaction()
                        && status.isNewSynchronization()
                        && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
                        && jdbc.hasConnectionHolder()
                ? jdbc.getConnectionHolder()
                : null;
    }

    /** Returns the commit or rollback that this thread is in, if its manager is known. */
    static Optional<Ending> currentEnding() {
        return Optional.ofNullable(ENDINGS.get().peek());
    }

    /** Counts the rollbacks whose callbacks, such as {@code AFTER_ROLLBACK} listeners, this thread is running. */
    static long rollbacksUnderWay() {
        return ENDINGS.get().stream().filter(ending -> !ending.isCommit()).count();
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        ENDINGS.get().push(new Ending(transaction, true, new ArrayList<>()));
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
        ENDINGS.get().push(new Ending(transaction, false, new ArrayList<>()));
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        Deque<Ending> endings = ENDINGS.get();
        if (!endings.isEmpty() && endings.peek().transaction().equals(transaction)) {
            endings.pop().listeners().forEach(listener -> listener.accept(failure));
        }
        update(holderOfNew(transaction), known -> Objects.requireNonNullElse(known.outer(), known));
    }

    /** A failed commit can end with this instead. */
    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        afterCommit(transaction, failure);
    }

    /** Runs before the application's callbacks, but after the commit itself, during which JPA's entity listeners can still send. */
    private record End(Object holder) implements TransactionSynchronization {

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            afterCompletion(STATUS_COMMITTED);
        }

        @Override
        public void afterCompletion(int status) {
            update(holder, known -> new Known(State.ENDED, known.isJdbc(), known.outer()));
        }
    }
}
