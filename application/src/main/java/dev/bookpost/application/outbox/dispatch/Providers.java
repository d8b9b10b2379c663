package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.store.ClaimSource;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The providers through which a dispatcher sends, and where it claims their emails. */
@NullMarked
public record Providers(NamedGateway primary, @Nullable NamedGateway fallback, ClaimSource claims) {
    /** Gives the fallback a name of its own if both are of one kind, because stored emails refer to it by name. */
    public Providers {
        if (fallback != null && fallback.name().equals(primary.name())) {
            fallback = new NamedGateway(fallback.name() + "-fallback", fallback.gateway());
        }
    }

    /** Claims from the queue. */
    public Providers(NamedGateway primary, @Nullable NamedGateway fallback) {
        this(primary, fallback, ClaimSource.QUEUE);
    }

    /**
     * A gateway and its name.
     *
     * @param name empty if nothing should be stored about it, as for a gateway that publishes to Kafka
     */
    public record NamedGateway(String name, MailGateway gateway) {}

    /** Returns a single gateway about which nothing is stored. */
    public static Providers unnamed(MailGateway gateway) {
        return new Providers(new NamedGateway("", gateway), null);
    }

    /** Returns these providers with both gateways wrapped. */
    public Providers wrapAll(UnaryOperator<MailGateway> wrap) {
        return new Providers(
                wrapPrimary(wrap).primary(),
                fallback == null ? null : new NamedGateway(fallback.name(), wrap.apply(fallback.gateway())),
                claims);
    }

    /** Returns these providers with the primary's gateway wrapped. */
    public Providers wrapPrimary(UnaryOperator<MailGateway> wrap) {
        return new Providers(new NamedGateway(primary.name(), wrap.apply(primary.gateway())), fallback, claims);
    }

    /** Returns these providers with another source of claims. */
    public Providers claimingFrom(ClaimSource source) {
        return new Providers(primary, fallback, source);
    }
}
