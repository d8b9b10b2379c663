package dev.bookpost.spring.internal.sender;

import dev.bookpost.spring.internal.transaction.EmailBatch;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;

/** Describes the bean through which a mail sender enqueues, so that this package does not depend on the public one. */
@NullMarked
public record OutboxBean<T>(Class<T> type, BiConsumer<T, EmailBatch> enqueue) {
    /** Creates the bean if necessary, and returns a function that enqueues through it. */
    Consumer<EmailBatch> lookUp(BeanFactory beans) {
        T bean = beans.getBean(type);
        return emails -> enqueue.accept(bean, emails);
    }
}
