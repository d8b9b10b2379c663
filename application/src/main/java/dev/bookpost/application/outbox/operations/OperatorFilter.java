package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.search.EmailQuery;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The conditions by which an operator selects emails in the HTTP API, a command or Actuator, as they were typed. Those that were
 * left out are null.
 */
@NullMarked
public record OperatorFilter(
        @Nullable String recipient,
        @Nullable String reference,
        @Nullable String kind,
        @Nullable String since,
        @Nullable String before) {

    /** Applies a parser to the text of a condition, and reports its failure in the caller's own words. */
    public interface Reader {
        <T> @Nullable T read(String name, @Nullable String text, Function<String, T> parser);
    }

    /** Reverses {@link #byName}, and ignores other names. */
    public static OperatorFilter of(Map<String, String> byName) {
        return new OperatorFilter(
                byName.get("recipient"),
                byName.get("reference"),
                byName.get("kind"),
                byName.get("since"),
                byName.get("before"));
    }

    /** Returns a new, sorted map of the conditions that were given. */
    public Map<String, @Nullable String> byName() {
        Map<String, @Nullable String> given = new TreeMap<>();
        given.put("recipient", recipient);
        given.put("reference", reference);
        given.put("kind", kind);
        given.put("since", since);
        given.put("before", before);
        given.values().removeIf(Objects::isNull);
        return given;
    }

    /** Whether it selects every email. A bulk action does that only if the operator says "all". */
    public boolean isEmpty() {
        return byName().isEmpty();
    }

    /** Parses the conditions, or throws {@link IllegalArgumentException}. */
    public EmailQuery query() {
        return query(OperatorFilter::read, Instant::parse);
    }

    /** Parses the conditions for a caller that has its own errors, and its own limits for a time. */
    public EmailQuery query(Reader reader, Function<String, Instant> timeParser) {
        return EmailQuery.ANY
                .ofKind(kind)
                .to(reader.read(
                        "recipient",
                        recipient,
                        text -> List.of(canonical(text).orElseThrow(IllegalArgumentException::new))))
                .withReference(reader.read("reference", reference, References::toId))
                .enqueuedSince(reader.read("since", since, timeParser))
                .enqueuedBefore(reader.read("before", before, timeParser));
    }

    /** Whether the email meets every condition. Text that is no address matches no email. */
    public boolean matches(TrackedMail email) {
        return (recipient == null || canonical(recipient).equals(Optional.of(email.recipient())))
                && (reference == null || References.toId(reference).equals(email.reference()))
                && (kind == null || kind.equals(email.kind()))
                && (since == null || !email.enqueuedAt().isBefore(read("since", since, Instant::parse)))
                && (before == null || email.enqueuedAt().isBefore(read("before", before, Instant::parse)));
    }

    private static Optional<String> canonical(String address) {
        return EmailAddress.parseAnyHost(address).map(EmailAddress::value);
    }

    private static <T> @Nullable T read(String name, @Nullable String text, Function<String, T> parser) {
        try {
            return text == null ? null : parser.apply(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(name + " must be a time such as 2027-03-14T02:30:00Z", e);
        }
    }
}
