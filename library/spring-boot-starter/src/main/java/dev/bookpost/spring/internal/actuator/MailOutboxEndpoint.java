package dev.bookpost.spring.internal.actuator;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.operations.OperatorFilter;
import dev.bookpost.application.outbox.operations.StaleCountException;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.replies.QuotedLinks;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.OutboxActions;
import dev.bookpost.outbox.ResendResult;
import java.security.Principal;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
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
public final class MailOutboxEndpoint {

    private static final int DEFAULT_LIMIT = 50;

    private final Supplier<JdbcMailOutbox> outbox;

    /** Actuator has registered the endpoint by the time the starter backs off, so it can outlive the outbox. */
    public MailOutboxEndpoint(ObjectProvider<JdbcMailOutbox> outbox) {
        String off = "The outbox is off or has been replaced. See the application's startup log.";
        this.outbox = () -> outbox.getIfAvailable(() -> {
            throw new InvalidEndpointRequestException(off, off);
        });
    }

    @ReadOperation
    public Stats stats() {
        return outbox.get().stats();
    }

    /**
     * Takes {@code emails} or {@code suppressions} for a page of them, the id of one email, or {@code providers}. Null is
     * answered with 404. JMX passes parameters by position, so new ones come last.
     */
    @ReadOperation
    @SuppressWarnings("checkstyle:ParameterNumber") // Actuator binds no objects.
    public @Nullable Object read(
            @Selector String what,
            @org.springframework.lang.Nullable String state,
            @org.springframework.lang.Nullable String cursor,
            @org.springframework.lang.Nullable Integer limit,
            @org.springframework.lang.Nullable String recipient,
            @org.springframework.lang.Nullable String reference,
            @org.springframework.lang.Nullable String kind,
            @org.springframework.lang.Nullable String since) {
        int rows = requireNonNullElse(limit, DEFAULT_LIMIT);
        return rejectingBadInput(() -> {
            require(
                    what.equals("emails")
                            || Stream.of(recipient, reference, kind, since).allMatch(Objects::isNull),
                    "Only emails can be filtered");
            require(state == null || !what.equals("suppressions"), "Suppressions have no state");
            return switch (what) {
                case "providers" -> outbox.get().providers();
                case "suppressions" -> outbox.get().suppressions(cursor, rows).map(QuotedLinks::mask);
                case "emails" ->
                    emails(outbox.get()
                            .search(
                                    filterOf(new OperatorFilter(recipient, reference, kind, since, null)),
                                    states(state),
                                    cursor,
                                    rows));
                default ->
                    outbox.get()
                            .status(uuid(what))
                            .map(mail -> Email.of(
                                    mail, outbox.get().delivery(mail.id()).orElse(null)))
                            .orElse(null);
            };
        });
    }

    /** The library's filter checks the texts first, because its errors say what is allowed. */
    private static EmailFilter filterOf(OperatorFilter given) {
        EmailFilter filter = EmailFilter.all();
        filter = given.recipient() == null ? filter : filter.recipient(given.recipient());
        filter = given.reference() == null ? filter : filter.reference(given.reference());
        filter = given.kind() == null ? filter : filter.kind(given.kind());
        EmailQuery parsed = given.query();
        filter = parsed.since() == null ? filter : filter.since(parsed.since());
        return parsed.before() == null ? filter : filter.before(parsed.before());
    }

    private Page<Email> emails(Page<TrackedMail> page) {
        Map<UUID, Delivery> deliveries = outbox.get()
                .deliveries(page.items().stream().map(TrackedMail::id).toList());
        return page.map(mail -> Email.of(mail, deliveries.get(mail.id())));
    }

    private static Set<MailState> states(@Nullable String name) {
        return name == null ? EnumSet.allOf(MailState.class) : Set.of(oneOf("state", MailState.values(), name));
    }

    private static <E extends Enum<E>> E oneOf(String parameter, E[] values, String name) {
        return Stream.of(values)
                .filter(value -> value.name().equalsIgnoreCase(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(parameter + " must be one of " + List.of(values)));
    }

    /** Returns whether the action applied, with the reason if an email was refused, or the counts of {@code requeue-all}. */
    @WriteOperation
    @SuppressWarnings("checkstyle:ParameterNumber") // Actuator binds no objects.
    public @Nullable Map<String, Object> act(
            @Selector String action,
            @org.springframework.lang.Nullable String id,
            @org.springframework.lang.Nullable String address,
            @org.springframework.lang.Nullable String recipient,
            @org.springframework.lang.Nullable String reference,
            @org.springframework.lang.Nullable String kind,
            @org.springframework.lang.Nullable String reason,
            @org.springframework.lang.Nullable Boolean all,
            @org.springframework.lang.Nullable Boolean dryRun,
            @org.springframework.lang.Nullable String since,
            @org.springframework.lang.Nullable String filter,
            @org.springframework.lang.Nullable String upTo,
            @org.springframework.lang.Nullable Integer matched,
            @org.springframework.lang.Nullable String before,
            @org.springframework.lang.Nullable SecurityContext security) {
        // Without a signed-in user, Actuator would fill a Principal parameter from the request's body.
        Principal user = security == null ? null : security.getPrincipal();
        OutboxActions actions = outbox.get().asOperator(user == null ? "actuator" : user.getName());
        OperatorFilter conditions = new OperatorFilter(recipient, reference, kind, since, before);
        Map<String, @Nullable Object> given = new TreeMap<>(conditions.byName());
        given.put("id", id);
        given.put("address", address);
        given.put("reason", ActionFields.isBulk(action) || isReasonCode(reason) ? reason : null);
        given.put("filter", filter);
        given.put("upTo", upTo);
        given.put("matched", matched);
        given.values().removeIf(Objects::isNull);
        return rejectingBadInput(() -> {
            ActionFields.check(action, given, Boolean.TRUE.equals(dryRun));
            return switch (action) {
                case "discard-queued" ->
                    QueueDiscard.run(actions, filterOf(QueueDiscard.parse(filter)), dryRun, upTo, matched);
                case "requeue-all" -> {
                    require(
                            !conditions.byName().isEmpty() || reason != null || Boolean.TRUE.equals(all),
                            "requeue-all needs a filter, or all set to true");
                    yield requeueAll(actions, conditions, reason, dryRun, matched);
                }
                case "requeue" -> describe(actions.tryRequeue(matching(uuid(id), conditions, address, reason)));
                case "discard" -> describe(actions.tryDiscard(matching(uuid(id), conditions, address, reason)));
                case "resend" -> describe(actions.resend(uuid(id)));
                default -> apply(actions, action, requireNonNullElse(address, ""));
            };
        });
    }

    /** Any other reason is a remark, as in a pause for "maintenance". */
    private static boolean isReasonCode(@Nullable String reason) {
        return Stream.of(Reason.values()).anyMatch(code -> code.name().equals(reason));
    }

    /** Returns the id, unless its email fails one of the request's other conditions. */
    private UUID matching(UUID id, OperatorFilter conditions, @Nullable String address, @Nullable String reason) {
        outbox.get()
                .status(id)
                .ifPresent(email -> require(
                        conditions.matches(email)
                                && new OperatorFilter(address, null, null, null, null).matches(email)
                                && (!isReasonCode(reason)
                                        || String.valueOf(email.reason()).equals(reason)),
                        "The email with this id does not meet the other conditions"));
        return id;
    }

    private static Map<String, Object> requeueAll(
            OutboxActions actions,
            OperatorFilter conditions,
            @Nullable String reason,
            @Nullable Boolean dryRun,
            @Nullable Integer matched) {
        // Actuator drops unknown fields, so a default would turn a misspelled dry run into a real one.
        require(dryRun != null, "requeue-all needs dryRun: true to count the emails, or false to send them");
        Map<String, @Nullable String> applied = conditions.byName();
        if (reason != null) {
            applied.put("reason", reason);
        }
        Reason code = reason == null ? null : oneOf("reason", Reason.values(), reason);
        BulkResult result = actions.requeueAll(filterOf(conditions), code, true);
        if (Boolean.FALSE.equals(dryRun)) {
            // For the same reason, a misspelled filter would match more than was meant.
            require(
                    matched != null,
                    "Count the emails with dryRun: true. Then send dryRun: false with the matched of that answer");
            require(
                    result.matched() <= requireNonNullElse(matched, 0),
                    result.matched()
                            + " emails match, which is more than was counted. Check the filter, and count again");
            result = actions.requeueAll(filterOf(conditions), code, false);
        }
        Map<String, Object> response = new TreeMap<>(
                Map.of("matched", result.matched(), "requeued", result.done(), "skipped", result.skipped()));
        response.put("dryRun", Boolean.TRUE.equals(dryRun));
        response.put("filter", applied);
        return response;
    }

    private static Map<String, Object> apply(OutboxActions outbox, String action, String address) {
        switch (action) {
            case "lift-suppression" -> {
                return Map.of("done", outbox.liftSuppression(address));
            }
            case "erase" -> outbox.erase(address);
            case "pause" -> outbox.pause();
            case "resume" -> outbox.resume();
            default -> throw new IllegalStateException("ActionFields has accepted the unknown action " + action);
        }
        return describe(ActionResult.DONE);
    }

    private static Map<String, Object> describe(ActionResult result) {
        return result == ActionResult.DONE
                ? Map.of("done", true)
                : new TreeMap<>(Map.of("done", false, "reason", result));
    }

    private static Map<String, Object> describe(ResendResult result) {
        UUID copy = result.id();
        return new TreeMap<>(
                copy == null ? Map.of("done", false, "reason", result.outcome()) : Map.of("done", true, "id", copy));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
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
        } catch (IllegalArgumentException | StaleCountException e) {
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
                    QuotedLinks.mask(mail).log());
        }
    }
}
