package dev.bookpost.persistence.jdbc;

import java.lang.reflect.Method;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Asks Atomikos, if the application has it, for the current thread's transaction. Its connections cannot be asked: they join
 * the transaction at their first statement, and then stay out of the pool until it ends.
 */
@NullMarked
final class Atomikos {

    private static final @Nullable Method GET_MANAGER = find("config.Configuration", "getCompositeTransactionManager");
    private static final @Nullable Method GET_TRANSACTION =
            find("CompositeTransactionManager", "getCompositeTransaction");

    private Atomikos() {}

    private static @Nullable Method find(String type, String method) {
        try {
            return Class.forName("com.atomikos.icatch." + type).getMethod(method);
        } catch (ReflectiveOperationException absent) {
            return null;
        }
    }

    static boolean mayHaveTransaction() {
        if (GET_MANAGER == null || GET_TRANSACTION == null) {
            return false;
        }
        try {
            Object manager = GET_MANAGER.invoke(null);
            return manager != null && GET_TRANSACTION.invoke(manager) != null;
        } catch (ReflectiveOperationException unknown) {
            return true;
        }
    }
}
