package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the store, or a part of it, while it is being loaded or while the database cannot be detected.
 * Each call tries to open the real one until that succeeds, and is then forwarded to it.
 */
@NullMarked
final class DeferredPort<T> implements InvocationHandler {

    /** Opens a store, or one of its parts. */
    interface Opener<T> {
        /** Takes the connection of the call, if it has one, because the pool may have no second one to spare. */
        T open(@Nullable Connection connection) throws SQLException;
    }

    private final Opener<T> opener;
    private final AtomicReference<@Nullable T> opened = new AtomicReference<>();

    private DeferredPort(Opener<T> opener) {
        this.opener = opener;
    }

    /**
     * The store's parts, such as {@link OutboxStore#bounces}, are requested at startup, so they are deferred too.
     *
     * @param ping implements {@link OutboxStore#ping} without the store, so that loading it is not taken for a slow database
     */
    static OutboxStore store(Opener<OutboxStore> opener, Runnable ping) {
        DeferredPort<OutboxStore> whole = new DeferredPort<>(opener);
        return proxy(OutboxStore.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "bounces" -> part(BounceRepository.class, whole, OutboxStore::bounces);
            case "mailboxStatus" -> part(MailboxStatus.class, whole, OutboxStore::mailboxStatus);
            case "captures" -> part(CaptureRepository.class, whole, OutboxStore::captures);
            case "alerts" -> part(AlertRepository.class, whole, OutboxStore::alerts);
            case "ping" -> {
                ping.run();
                yield null;
            }
            default -> whole.invoke(proxy, method, arguments);
        });
    }

    private static <P> P part(Class<P> port, DeferredPort<OutboxStore> whole, Function<OutboxStore, P> getter) {
        return proxy(port, new DeferredPort<>(connection -> getter.apply(whole.get(connection))));
    }

    private static <P> P proxy(Class<P> port, InvocationHandler handler) {
        return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
    }

    /** Takes no lock, so that an enqueue does not wait for a thread that is waiting for the pool. */
    private T get(@Nullable Connection connection) throws SQLException {
        if (opened.get() == null) {
            opened.compareAndSet(null, opener.open(connection));
        }
        return Objects.requireNonNull(opened.get());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equals would call this method again
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) { // logging a port must not wait for the database
            return method.getName().equals("equals")
                    ? proxy == Objects.requireNonNull(arguments)[0]
                    : method.invoke(this);
        }
        Connection connection = arguments != null && arguments[0] instanceof Connection given ? given : null;
        try {
            return method.invoke(get(connection), arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
