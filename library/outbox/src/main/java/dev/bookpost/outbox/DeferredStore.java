package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.AlertRepository;
import dev.bookpost.domain.outbox.BounceRepository;
import dev.bookpost.domain.outbox.LibraryStore;
import dev.bookpost.domain.outbox.MailboxStatus;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the store of a database that was unavailable at startup, and so could not be detected. Each call tries
 * to open the real store until one succeeds, and is then forwarded to it.
 */
@NullMarked
final class DeferredStore<T> implements InvocationHandler {

    /** Opens a store, or one of its parts. */
    interface Opener<T> {
        /** Takes the connection of the call, if it has one, because the pool may have no second one to spare. */
        T open(@Nullable Connection connection) throws SQLException;
    }

    private final Opener<T> opener;
    private final AtomicReference<@Nullable T> opened = new AtomicReference<>();

    private DeferredStore(Opener<T> opener) {
        this.opener = opener;
    }

    static LibraryStore of(Opener<LibraryStore> opener) {
        DeferredStore<LibraryStore> store = new DeferredStore<>(opener);
        // The parts are requested at startup, so they are deferred too.
        return proxy(LibraryStore.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "bounces" ->
                defer(BounceRepository.class, none -> store.get(none).bounces());
            case "mailboxStatus" ->
                defer(MailboxStatus.class, none -> store.get(none).mailboxStatus());
            case "alerts" ->
                defer(AlertRepository.class, none -> store.get(none).alerts());
            default -> store.invoke(proxy, method, arguments);
        });
    }

    private static <P> P defer(Class<P> part, Opener<P> opener) {
        return proxy(part, new DeferredStore<>(opener));
    }

    private static <P> P proxy(Class<P> port, InvocationHandler handler) {
        return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
    }

    /** Takes no lock, so that an enqueue does not wait for a thread that is waiting for the pool. */
    private T get(@Nullable Connection connection) throws SQLException {
        T target = opened.get();
        if (target == null) {
            target = opener.open(connection);
            opened.set(target);
        }
        return target;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        Connection connection = arguments != null && arguments[0] instanceof Connection given ? given : null;
        try {
            return method.invoke(get(connection), arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
