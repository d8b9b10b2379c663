package dev.bookpost.spring;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.JdbcMailOutbox;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * The {@code mailoutbox} Actuator endpoint. It never shows the contents of an email. Optional parameters have Spring's
 * own annotation, which is the only one that every supported version of Spring Boot reads.
 */
@Endpoint(id = "mailoutbox")
@NullMarked
final class MailOutboxEndpoint {

    private static final int DEFAULT_LIMIT = 50;

    private final Supplier<JdbcMailOutbox> outbox;

    MailOutboxEndpoint(Supplier<JdbcMailOutbox> outbox) {
        this.outbox = outbox;
    }

    @ReadOperation
    public MailDesk.Stats stats() {
        return outbox.get().stats();
    }

    /** Takes {@code emails} for a page of all emails, the id of one, or {@code providers}. Null is answered with 404. */
    @ReadOperation
    public @Nullable Object read(
            @Selector String what,
            @org.springframework.lang.Nullable String state,
            @org.springframework.lang.Nullable String cursor,
            @org.springframework.lang.Nullable Integer limit) {
        return rejectingBadInput(() -> switch (what) {
            case "providers" -> outbox.get().providers();
            case "emails" -> emails(outbox.get().list(states(state), cursor, requireNonNullElse(limit, DEFAULT_LIMIT)));
            default ->
                outbox.get()
                        .status(uuid(what))
                        .map(mail ->
                                Email.of(mail, outbox.get().delivery(mail.id()).orElse(null)))
                        .orElse(null);
        });
    }

    private Page<Email> emails(Page<TrackedMail> page) {
        Map<UUID, Delivery> deliveries = outbox.get()
                .deliveries(page.items().stream().map(TrackedMail::id).toList());
        return page.map(mail -> Email.of(mail, deliveries.get(mail.id())));
    }

    private static Set<MailState> states(@Nullable String name) {
        if (name == null) {
            return EnumSet.allOf(MailState.class);
        }
        return Set.of(Stream.of(MailState.values())
                .filter(state -> state.name().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(
                        () -> new IllegalArgumentException("state must be one of " + List.of(MailState.values()))));
    }

    /** Returns whether the action applied. */
    @WriteOperation
    public @Nullable Map<String, Boolean> act(
            @Selector String action,
            @org.springframework.lang.Nullable String id,
            @org.springframework.lang.Nullable String address) {
        return rejectingBadInput(
                () -> Map.of("done", apply(outbox.get(), action, id, requireNonNullElse(address, ""))));
    }

    private static boolean apply(JdbcMailOutbox outbox, String action, @Nullable String id, String address) {
        switch (action) {
            case "requeue" -> {
                return outbox.requeue(uuid(id));
            }
            case "discard" -> {
                return outbox.discard(uuid(id));
            }
            case "lift-suppression" -> {
                return outbox.liftSuppression(address);
            }
            case "erase" -> outbox.erase(address);
            case "pause" -> outbox.pause();
            case "resume" -> outbox.resume();
            default ->
                throw new IllegalArgumentException(
                        "The action must be requeue, discard, pause, resume, lift-suppression or erase");
        }
        return true;
    }

    private static UUID uuid(@Nullable String id) {
        try {
            return UUID.fromString(requireNonNullElse(id, "").split("\\.", 2)[0]); // X-Bookpost-Id adds a secret
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("id must be the UUID of an email", e);
        }
    }

    private static <T> @Nullable T rejectingBadInput(Supplier<@Nullable T> operation) {
        try {
            return operation.get();
        } catch (IllegalArgumentException e) {
            throw new InvalidEndpointRequestException(e.getMessage(), e.getMessage(), e);
        }
    }

    /** What is shown of an email. */
    record Email(
            UUID id,
            String kind,
            @Nullable String reference,
            String recipient,
            MailState state,
            @Nullable Reason reason,
            int attempts,
            boolean uncertain,
            Instant enqueuedAt,
            @Nullable Instant nextAttemptAt,
            @Nullable Instant finishedAt,
            @Nullable Bounce bounce,
            @Nullable Delivery delivery,
            List<Attempt> log) {

        static Email of(TrackedMail mail, @Nullable Delivery delivery) {
            return new Email(
                    mail.id(),
                    mail.kind(),
                    mail.referenceText(),
                    mail.recipient(),
                    mail.state(),
                    mail.reason(),
                    mail.attempts(),
                    mail.uncertain(),
                    mail.enqueuedAt(),
                    mail.nextAttemptAt(),
                    mail.finishedAt(),
                    mail.bounce(),
                    delivery,
                    mail.log());
        }
    }
}
