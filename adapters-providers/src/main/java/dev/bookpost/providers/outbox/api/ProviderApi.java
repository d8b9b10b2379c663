package dev.bookpost.providers.outbox.api;

import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.ComposedEmails.UnsendableException;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** One provider's request mapping and reply table. */
@NullMarked
public interface ProviderApi extends AutoCloseable {

    /**
     * Makes at most one request.
     *
     * @throws IOException if there is no reply; the exchange knows whether the request was sent
     */
    SendReceipt send(SendRequest request, HttpExchange exchange) throws UnsendableException, IOException;

    @Override
    default void close() {}
}
