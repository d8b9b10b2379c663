package dev.bookpost.providers.outbox.events;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.BounceDiagnosis;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.providers.TrackingHeader;
import dev.bookpost.domain.outbox.providers.TrackingTag;
import dev.bookpost.providers.outbox.api.JsonBody;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an event says about its email, and the rules that all providers' events share.
 *
 * @param providerId empty if the event has none
 */
@NullMarked
record ReportedEmail(List<TrackingCode> codes, String providerId) {

    private static final Logger log = LoggerFactory.getLogger(ReportedEmail.class);
    private static final int MAX_TEXT = 2000;

    /** A permanent bounce with another subtype does not show that the address is missing. */
    private static final Set<String> UNDELIVERABLE_SUBTYPES = Set.of("", "General", "NoEmail");

    /** SES reports these as bounces, although it made no attempt. Neither puts the address on its suppression list. */
    private static final Set<String> NOT_SENT_SUBTYPES = Set.of("EmailValidationSuppressed", "UnsubscribedRecipient");

    private static final Pattern LISTED_SUBTYPE = Pattern.compile("(?i)^suppressed$|suppression.?list");

    /** The categories of bounce after which a provider sends nothing more to the address, whatever the cause was. */
    private static final Pattern PERMANENT =
            Pattern.compile("(?i)Permanent( General| NoEmail)?|HardBounce|BadEmailAddress");

    /** Reads an authentic event. Asking for an unreadable one again would not help, so it is only logged. */
    static JsonNode read(Provider provider, byte[] event) {
        JsonNode json = JsonBody.read(event);
        if (!json.isObject()) {
            log.warn("Ignored a message from {} that is not a JSON event", provider.title());
        }
        return json;
    }

    /**
     * Takes the code from our tag, or else from our header, or else from the Message-ID. Other headers are ignored,
     * because References can quote the code of another email.
     */
    static ReportedEmail of(JsonNode providerId, JsonNode tags, JsonNode headers, JsonNode messageId) {
        List<TrackingCode> codes = Stream.of(
                        valueOf(tags, TrackingTag.NAME),
                        valueOf(headers, TrackingCode.HEADER),
                        valueOf(headers, "Message-ID"),
                        messageId.asText(""))
                .map(TrackingTag::codesIn)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
        return new ReportedEmail(codes, providerId.asText(""));
    }

    /** Takes the code from the field that quotes our {@link TrackingHeader}, or else from the Message-ID. */
    static ReportedEmail tagged(JsonNode tag, JsonNode messageId, String providerId) {
        List<TrackingCode> tagged = TrackingTag.codesIn(textOf(tag));
        return new ReportedEmail(tagged.isEmpty() ? TrackingTag.codesIn(textOf(messageId)) : tagged, providerId);
    }

    /** Providers write tags and headers as an object, or as an array of names and values. */
    private static String valueOf(JsonNode fields, String name) {
        Stream<Map.Entry<String, JsonNode>> entries = fields.isArray()
                ? fields.valueStream().map(field -> Map.entry(field.path("name").asText(""), field.path("value")))
                : fields.propertyStream();
        return entries.filter(entry -> entry.getKey().equalsIgnoreCase(name))
                .map(entry -> textOf(entry.getValue()))
                .findFirst()
                .orElse("");
    }

    /** Returns the elements of an array, or else the value itself. */
    static Stream<JsonNode> each(JsonNode value) {
        return value.isArray() ? value.valueStream() : Stream.of(value);
    }

    /** Joins the strings among the values, up to a length that is safe to search. */
    static String textOf(JsonNode... values) {
        String text = Stream.of(values)
                .flatMap(ReportedEmail::each)
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .collect(Collectors.joining(" "))
                .strip();
        return text.substring(0, Math.min(text.length(), MAX_TEXT));
    }

    /** Puts a bounce's status before its explanation, unless that has one of its own. */
    static String withStatus(JsonNode status, String explanation) {
        String given = BounceDiagnosis.status(textOf(status));
        return given == null || BounceDiagnosis.status(explanation) != null
                ? explanation
                : (given + " " + explanation).strip();
    }

    /** Judges a bounce by the types of SES, which Resend also uses. */
    static Type bounceType(JsonNode type, JsonNode subtype, String diagnosis) {
        if (NOT_SENT_SUBTYPES.contains(subtype.asText(""))) {
            return Type.FAILED;
        }
        if (!type.asText("").equalsIgnoreCase("Permanent")) {
            return Type.SOFT_BOUNCE;
        }
        if (UNDELIVERABLE_SUBTYPES.contains(subtype.asText(""))) {
            return permanentBounce(diagnosis);
        }
        return isListed(textOf(subtype)) ? Type.SUPPRESSED : Type.SOFT_BOUNCE;
    }

    /** Returns whether a subtype of SES says that the address is on the provider's suppression list. */
    static boolean isListed(String subtype) {
        return LISTED_SUBTYPE.matcher(subtype).find();
    }

    /** Returns whether a provider's reason has this wording. Anybody can sign up as quota@example.com, so addresses do not count. */
    static boolean says(String reason, Pattern wording) {
        return wording.matcher(new Reply(0, reason).withoutAddresses()).find();
    }

    /** Judges a bounce that the provider blames on the recipient's address. Without an explanation, it is soft. */
    static Type permanentBounce(String diagnosis) {
        String words = new Reply(0, diagnosis).withoutAddresses();
        return BounceDiagnosis.typeOf(words, List.of(words)) == BounceType.HARD ? Type.HARD_BOUNCE : Type.SOFT_BOUNCE;
    }

    /** Returns the explanation of a bounce whose category says that the address itself is invalid. */
    static String ofInvalidAddress(String reason) {
        return reason.isEmpty() ? "Invalid address" : "Invalid address: " + reason;
    }

    /** Returns one event for each valid address. The reason may be empty. */
    List<DeliveryEvent> events(Type type, JsonNode recipients, JsonNode time, String reason) {
        return events(type, recipients, time, reason, "");
    }

    /** Also takes the provider's category of a bounce, such as ContentRejected. */
    List<DeliveryEvent> events(Type type, JsonNode recipients, JsonNode time, String reason, String category) {
        return toEach(
                recipients,
                event(type, time, reason, category, PERMANENT.matcher(category).matches()));
    }

    /** Returns a bounce after which the provider sends nothing more to the address. Its words decide whether it is hard. */
    List<DeliveryEvent> permanentlyBounced(JsonNode recipients, JsonNode time, String reason) {
        return listed(permanentBounce(reason), recipients, time, reason);
    }

    /** Returns a bounce that has put the address on the provider's own suppression list. */
    List<DeliveryEvent> listed(Type type, JsonNode recipients, JsonNode time, String reason) {
        return toEach(recipients, event(type, time, reason, "", true));
    }

    /** Returns an event that names no recipient. Its tracking code alone says which email it is about. */
    List<DeliveryEvent> withoutRecipient(Type type, JsonNode time, String reason) {
        return codes.isEmpty() && providerId.isEmpty()
                ? List.of()
                : List.of(event(type, time, reason, "", false).apply(""));
    }

    private static List<DeliveryEvent> toEach(JsonNode recipients, Function<String, DeliveryEvent> event) {
        return each(recipients)
                .flatMap(recipient -> addressIn(textOf(recipient)).stream())
                .map(address -> event.apply(address.value()))
                .toList();
    }

    /** Returns what makes the event for one recipient. */
    private Function<String, DeliveryEvent> event(
            Type type, JsonNode time, String reason, String category, boolean isListed) {
        String status = switch (type) {
            case HARD_BOUNCE -> BounceDiagnosis.status(reason);
            case SOFT_BOUNCE -> softStatus(reason, category);
            default -> null;
        };
        // If the provider did not send the email, its reason is stored elsewhere. A category alone explains nothing.
        boolean explains = (type == Type.HARD_BOUNCE || type == Type.SOFT_BOUNCE) && !reason.equals(category);
        BounceDetails details =
                BounceDetails.of(explains ? reason : "", false, isListed || type.bounce() == BounceType.HARD);
        return recipient -> new DeliveryEvent(
                type,
                codes,
                recipient,
                instantOf(time).orElse(null),
                Delivery.storableId(providerId),
                status,
                reason.isEmpty() ? null : new Reply(0, reason).text(),
                details);
    }

    /** Returns the status that a soft bounce gives or implies. */
    static @Nullable String softStatus(String reason, String category) {
        return BounceDiagnosis.refine(
                BounceDiagnosis.status(reason), category + " " + new Reply(0, reason).withoutAddresses());
    }

    /** SES and Resend report an out-of-office reply as a general transient bounce without a delivery report. */
    static boolean mayBeAutoReply(String kind, String diagnosis) {
        return kind.equals("Transient General") && diagnosis.isEmpty();
    }

    /** Returns what an event of any other kind proves, if it is about an email. It need not name a recipient. */
    List<DeliveryEvent> accepted(JsonNode recipients, JsonNode time) {
        if (codes.isEmpty() && providerId.isEmpty()) {
            return List.of();
        }
        return textOf(recipients).isEmpty()
                ? withoutRecipient(Type.ACCEPTED, time, "")
                : events(Type.ACCEPTED, recipients, time, "");
    }

    /** Like {@link #accepted}, for what the recipient did, such as an open. It leaves out the provider's id, so that nothing is stored. */
    List<DeliveryEvent> engaged(JsonNode recipients, JsonNode time) {
        return new ReportedEmail(codes, "").accepted(recipients, time);
    }

    private static Optional<EmailAddress> addressIn(String text) {
        String bare = text.endsWith(">") ? text.substring(text.lastIndexOf('<') + 1, text.length() - 1) : text;
        return EmailAddress.parseAnyHost(bare.replaceFirst("(?i)^rfc822 ?;", ""));
    }

    /** Resend writes some times as PostgreSQL does, with a space and a short offset. */
    static Optional<Instant> instantOf(JsonNode time) {
        if (time.isNumber()) {
            return sinceEpoch(time.asDouble());
        }
        try {
            OffsetDateTime parsed =
                    OffsetDateTime.parse(textOf(time).replace(' ', 'T').replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"));
            return Optional.of(parsed)
                    .filter(at -> at.getYear() >= 1970 && at.getYear() <= 9999)
                    .map(OffsetDateTime::toInstant);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Brevo writes the same field in seconds or in milliseconds. For any time since 2001, the size tells them apart. */
    private static Optional<Instant> sinceEpoch(double number) {
        double millis = number < 1e11 ? number * 1_000 : number;
        return millis >= 1e12 && millis < 1e14
                ? Optional.of(Instant.ofEpochMilli(Math.round(millis)))
                : Optional.empty();
    }
}
