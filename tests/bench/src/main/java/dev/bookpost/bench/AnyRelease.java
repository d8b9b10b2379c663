package dev.bookpost.bench;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import org.jspecify.annotations.NullMarked;

/** Calls the library whether its jar is the current one or a baseline. */
@NullMarked
final class AnyRelease {

    private AnyRelease() {}

    /** In 0.12, {@code build()} declares another return type, so a direct call would not link. */
    static JdbcMailOutbox build(MailOutboxBuilder builder) {
        try {
            return (JdbcMailOutbox) MailOutboxBuilder.class.getMethod("build").invoke(builder);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
