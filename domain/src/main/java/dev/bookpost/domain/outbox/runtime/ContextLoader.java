package dev.bookpost.domain.outbox.runtime;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets other libraries find our classes and their own, although they look through the thread's context class loader. In Quarkus
 * or a plugin, that loader may see neither. One that does see them is kept, because it may also see the application's classes.
 */
@NullMarked
public final class ContextLoader {
    private ContextLoader() {}

    /** Returns this thread's context class loader if it sees the library, and otherwise the library's own. */
    public static ClassLoader suitable() {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        ClassLoader own = ContextLoader.class.getClassLoader();
        try {
            return context != null
                            && Class.forName(ContextLoader.class.getName(), false, context) == ContextLoader.class
                    ? context
                    : own;
        } catch (ClassNotFoundException e) {
            return own;
        }
    }

    /** Runs the work with a {@link #suitable} context class loader. Threads that it starts inherit that loader. */
    public static <T> T call(Supplier<T> work) {
        return call(suitable(), work);
    }

    /** Like {@link #call(Supplier)}, for work without a result. */
    public static void run(Runnable work) {
        call(() -> {
            work.run();
            return work;
        });
    }

    /** Runs the work with the given context class loader. */
    public static <T> T call(ClassLoader loader, Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }
}
