package dev.bookpost.application.outbox.console;

import dev.bookpost.application.outbox.alerts.WebhookEvidence;
import dev.bookpost.domain.outbox.providers.Provider;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where the outbox can learn of bounces.
 *
 * @param provider who runs the primary's server. It is empty if that is not known, as with an application's own gateway
 * @param webhooks the ids of the providers whose webhook is set up in this process
 * @param hasMailbox whether this process reads one
 * @param evidence what any process has seen of the webhooks
 */
public record BounceSources(
        Optional<Provider> provider, Set<String> webhooks, boolean hasMailbox, List<WebhookEvidence> evidence) {

    static final BounceSources NONE = new BounceSources(Optional.empty(), Set.of(), false, List.of());

    /**
     * Whether the primary's bounces reach the outbox. For example, SendGrid's do not reach a mailbox, and its webhook counts only once an
     * event has arrived.
     *
     * @param hasOtherMailbox whether another process is known to have one
     */
    public boolean areEnoughForPrimary(boolean hasOtherMailbox) {
        boolean readsMailbox = hasMailbox || hasOtherMailbox;
        return ofPrimary().anyMatch(WebhookEvidence::works)
                || (readsMailbox && provider.filter(Provider::keepsBounces).isEmpty());
    }

    /** Returns the primary, if its webhook is set up here and still has to show that it works. */
    public Optional<Provider> unproven() {
        return ofPrimary()
                .filter(each -> !each.works())
                .map(WebhookEvidence::provider)
                .filter(each -> webhooks.contains(each.id()))
                .findFirst();
    }

    /** Returns the webhooks that seem to be refusing their provider's requests. */
    public List<WebhookEvidence> refusing(Instant now) {
        return evidence.stream().filter(each -> each.isRefusing(now)).toList();
    }

    private Stream<WebhookEvidence> ofPrimary() {
        return evidence.stream()
                .filter(each -> provider.map(each.provider()::equals).orElse(true));
    }
}
