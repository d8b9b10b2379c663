package dev.bookpost.wiring.outbox;

import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An application's source of a mail server that can change, and the clock by which its answers age. */
@NullMarked
public record ServerSource(Supplier<Optional<Server>> current, InstantSource clock) {
    /** What came of asking the source. */
    sealed interface Answer {}

    /** The source has no server, has thrown or has not answered in time. */
    record Unavailable(Reply reply) implements Answer {}

    /** A mail server, and how to connect to it. */
    public record Server(
            Relay relay, SmtpOptions options, @Nullable String ehloName) implements Answer {
        /** Ignores the TLS and OAuth objects, because a source may create new ones for every answer. */
        boolean hasSettingsOf(Server other) {
            return relay.equals(other.relay) && Objects.equals(ehloName, other.ehloName);
        }
    }
}
