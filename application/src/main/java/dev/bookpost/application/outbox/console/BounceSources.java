package dev.bookpost.application.outbox.console;

import dev.bookpost.domain.outbox.providers.Provider;
import java.util.Optional;
import java.util.Set;

/**
 * Where this process can learn of bounces.
 *
 * @param provider who runs the primary's server. It is empty if that is not known, as with an application's own gateway
 * @param webhooks the ids of the providers whose webhook is set up
 */
public record BounceSources(Optional<Provider> provider, Set<String> webhooks, boolean hasMailbox) {

    static final BounceSources NONE = new BounceSources(Optional.empty(), Set.of(), false);

    /**
     * Whether the primary's bounces reach the outbox. For example, SendGrid's do not reach a mailbox.
     *
     * @param hasOtherMailbox whether another process is known to have one
     */
    public boolean areEnoughForPrimary(boolean hasOtherMailbox) {
        boolean readsMailbox = hasMailbox || hasOtherMailbox;
        return provider.map(known -> webhooks.contains(known.id()) || (readsMailbox && !known.keepsBounces()))
                .orElse(readsMailbox || !webhooks.isEmpty());
    }
}
