package dev.bookpost.application.outbox.bounces;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase.Match;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.bounces.KnownEmail;
import dev.bookpost.domain.outbox.bounces.LastAttempt;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.providers.DeliveryEvent.Type;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies events to their emails in one transaction. It reads the emails together, follows each event in memory, and writes the result
 * together. The outcome is that of applying them one by one.
 */
@NullMarked
final class AppliedEvents {

    private final OutboxRepository outbox;
    private final OutboxTransactions transactions;
    private final MailRules rules;
    private final String provider;
    private final Instant now;

    private final Map<UUID, Mail> unfinished = new HashMap<>();
    private final Map<UUID, Delivery> records = new HashMap<>();
    private final Map<UUID, Mail> unsavedEmails = new LinkedHashMap<>();
    private final Map<UUID, Delivery> unsavedRecords = new HashMap<>();
    private final Map<String, Instant> exhaustedQuotas = new TreeMap<>();

    private final List<Mail> ended = new ArrayList<>();
    private final List<UUID> delivered = new ArrayList<>();
    private final List<Reported> bounces = new ArrayList<>();
    private final Map<UUID, Instant> undoesBouncesUntil = new HashMap<>();

    /** An event, and the email that it is about. */
    record Item(KnownEmail email, DeliveryEvent event) {}

    /**
     * What is left to do after the commit.
     *
     * @param ended the emails that an event has ended
     * @param delivered those whose delivery was not yet known
     * @param undoesBouncesUntil for each delivered email, the time up to which a stored soft bounce no longer counts
     */
    record Outcome(
            List<Mail> ended, List<UUID> delivered, List<Match> bounces, Map<UUID, Instant> undoesBouncesUntil) {}

    private record Reported(Match match, DeliveryEvent event) {}

    AppliedEvents(
            OutboxRepository outbox, OutboxTransactions transactions, MailRules rules, String provider, Instant now) {
        this.outbox = outbox;
        this.transactions = transactions;
        this.rules = rules;
        this.provider = provider;
        this.now = now;
    }

    /** An email is locked before its record, as in a claim. Settling skips it meanwhile, and later finds its lease gone. */
    Outcome apply(List<Item> items) {
        DeliveryRepository deliveries = outbox.deliveries();
        Set<UUID> ids = items.stream().map(item -> item.email().id()).collect(Collectors.toSet());
        lock(ids);
        records.putAll(deliveries.find(ids));
        items.forEach(item -> apply(item.email(), item.event()));
        saveEmails();
        deliveries.merge(unsavedRecords);
        exhaustedQuotas.forEach(deliveries::reportExhaustedQuota);
        return new Outcome(
                ended, delivered, bounces.stream().map(Reported::match).toList(), undoesBouncesUntil);
    }

    private void apply(KnownEmail email, DeliveryEvent event) {
        UUID id = email.id();
        Optional<Mail> current = currentStateOf(id);
        Delivery before = records.get(id);
        Delivery news = news(provider, event);
        Type type = event.type();
        if (type == Type.OVER_QUOTA) {
            exhaustedQuotas.merge(
                    accountOf(provider, before),
                    notAfterNow(event.at()),
                    BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
        if (current.filter(mail -> isOutdated(type, mail, news)).isPresent()) {
            return;
        }
        boolean isOtherAttempt = isOtherAttempt(before, news);
        if (type.isFailure() && isOtherAttempt) {
            if (type == Type.SUPPRESSED) {
                addBounce(email, event, true);
            }
            return;
        }
        Optional<Mail> changed =
                current.flatMap(mail -> type.isFailure() ? asFailed(mail, event, news) : asSent(mail, provider, event));
        changed.ifPresent(mail -> unsavedEmails.put(id, mail));
        if (type.isFailure() && changed.isPresent()) {
            return;
        }
        addToRecord(email, event, news, changed.isPresent());
        addBounce(email, event, isOtherAttempt);
    }

    private void addToRecord(KnownEmail email, DeliveryEvent event, Delivery news, boolean hasEndedEmail) {
        UUID id = email.id();
        Delivery before = records.get(id);
        if (hasEndedEmail || addsAnything(news, before)) {
            records.merge(id, news, DeliveryRepository::merged);
            unsavedRecords.merge(id, news, DeliveryRepository::merged);
        }
        if (isFirstDelivery(before, news)) {
            delivered.add(id);
        }
        if (event.type() == Type.DELIVERED) {
            deliveryTimeOf(id).ifPresent(at -> undoSoftBounces(email, at, isFirstDelivery(before, news)));
        }
    }

    /** An email that an earlier event has put back in the queue is saved and read again. That is rare. */
    private Optional<Mail> currentStateOf(UUID id) {
        Mail unsaved = unsavedEmails.get(id);
        if (unsaved != null && unsaved.progress().state() == MailState.SENT) {
            return Optional.empty();
        }
        if (unsaved != null) {
            saveEmails();
        }
        return Optional.ofNullable(unfinished.get(id));
    }

    private void lock(Collection<UUID> ids) {
        outbox.deliveries().lockUnfinished(ids).forEach(mail -> unfinished.put(mail.id(), mail));
    }

    private void saveEmails() {
        List<Mail> changed = List.copyOf(unsavedEmails.values());
        List<Mail> ending = changed.stream()
                .filter(mail -> isEnded(requireNonNull(unfinished.get(mail.id())), mail))
                .toList();
        transactions.beforeSave(outbox, ending);
        outbox.save(changed);
        ended.addAll(ending);
        unfinished.keySet().removeAll(unsavedEmails.keySet());
        unsavedEmails.clear();
        List<UUID> stillQueued = changed.stream()
                .filter(mail -> mail.progress().state() != MailState.SENT)
                .map(Mail::id)
                .toList();
        if (!stillQueued.isEmpty()) {
            lock(stillQueued);
        }
    }

    /** A provider may treat a retry as the same message, so an early time alone must not pass for that of an earlier attempt. */
    private void addBounce(KnownEmail email, DeliveryEvent event, boolean isOtherAttempt) {
        boolean wasDeliveredLater = deliveryTimeOf(email.id())
                .filter(at -> isSoftBounceBefore(at, event))
                .isPresent();
        if (event.type().bounce() != BounceType.NONE && !wasDeliveredLater) {
            Instant at = isOtherAttempt || !email.isUncertain() ? event.at() : null;
            NewBounce bounce = new NewBounce(
                    email.id(),
                    event.type().bounce(),
                    event.status(),
                    event.details().at(at),
                    true);
            bounces.add(new Reported(new Match(email, bounce), event));
        }
    }

    /**
     * A provider may try again after a soft bounce, and a server may also accept an email and return it later. So the later event decides.
     * Within one second, the one that arrived later does, unless it is a repeat.
     */
    private void undoSoftBounces(KnownEmail email, Instant deliveredAt, boolean isFirstDelivery) {
        bounces.removeIf(each ->
                each.match().email().equals(email) && isSoftBounceBefore(deliveredAt.plusNanos(1), each.event()));
        undoesBouncesUntil.putIfAbsent(email.id(), isFirstDelivery ? deliveredAt : deliveredAt.minusSeconds(1));
    }

    private static boolean isSoftBounceBefore(Instant time, DeliveryEvent event) {
        Instant at = event.at();
        return event.type() == Type.SOFT_BOUNCE && at != null && at.isBefore(time);
    }

    private Optional<Instant> deliveryTimeOf(UUID id) {
        return deliveryTimeIn(records.get(id));
    }

    /** An email that its provider says it did not send stays undelivered. */
    static Optional<Instant> deliveryTimeIn(@Nullable Delivery record) {
        return Optional.ofNullable(record)
                .filter(known -> known.failure() == null)
                .map(Delivery::deliveredAt);
    }

    /** A batch can hold thousands of opens and repeats, and those should cost no write. */
    private static boolean addsAnything(Delivery news, @Nullable Delivery stored) {
        Delivery known = stored == null ? new Delivery(news.provider(), null, null, null) : stored;
        return isFirstDelivery(stored, news)
                || (news.providerId() != null && !news.providerId().equals(known.providerId()))
                || (news.failure() != null && !news.failure().equals(known.failure()));
    }

    private static boolean isFirstDelivery(@Nullable Delivery before, Delivery news) {
        return news.deliveredAt() != null && (before == null || before.deliveredAt() == null);
    }

    private static boolean isEnded(Mail before, Mail after) {
        MailState state = after.progress().state();
        return state != MailState.PENDING && state != before.progress().state();
    }

    private static boolean isOtherAttempt(@Nullable Delivery stored, Delivery news) {
        if (stored == null) {
            return false;
        }
        return !stored.provider().startsWith(news.provider())
                || (stored.providerId() != null
                        && news.providerId() != null
                        && !stored.providerId().equals(news.providerId()));
    }

    private static Optional<Mail> asSent(Mail mail, String provider, DeliveryEvent event) {
        Reply proof = new Reply(200, LastAttempt.FROM_EVENT + provider + " shows that it accepted this email.");
        return MailRules.onReportedAcceptance(mail, event.at()).map(progress -> mail.with(progress, proof));
    }

    /** The failure goes into the email's log and is no bounce, because a retry may still deliver it. */
    private Optional<Mail> asFailed(Mail mail, DeliveryEvent event, Delivery news) {
        Reply reply = new Reply(0, failurePrefix(news) + " " + news.failure());
        Rejected failure = switch (event.type()) {
            case SUPPRESSED -> new Rejected(reply, Reason.NO_SUCH_ADDRESS, true, false);
            case OVER_QUOTA -> Rejected.because(RejectionCause.QUOTA, reply);
            default -> Rejected.because(RejectionCause.OTHER, reply);
        };
        return rules.onReportedFailure(mail, failure, event.at()).map(progress -> mail.with(progress, reply));
    }

    private static String failurePrefix(Delivery news) {
        return LastAttempt.FROM_EVENT + news.provider() + " says that it did not send "
                + Objects.requireNonNullElse(news.providerId(), "this email") + ":";
    }

    /** Once a failure is in the log, it may be repeated, and the notice that the provider took the email may follow. */
    private static boolean isOutdated(Type type, Mail mail, Delivery news) {
        return (type.isFailure() || type == Type.ACCEPTED)
                && mail.log().stream()
                        .anyMatch(attempt -> String.valueOf(attempt.text()).startsWith(failurePrefix(news)));
    }

    /** A fallback with the same provider as the primary has a longer name. */
    private static String accountOf(String provider, @Nullable Delivery stored) {
        return stored != null && stored.provider().startsWith(provider) ? stored.provider() : provider;
    }

    private Instant notAfterNow(@Nullable Instant at) {
        return at == null || at.isAfter(now) ? now : at;
    }

    private Delivery news(String provider, DeliveryEvent event) {
        Instant at = event.at();
        boolean isPlausible = at != null && at.isAfter(Instant.EPOCH) && at.isBefore(now.plus(Duration.ofDays(1)));
        // The reason outlives the email's address, and must fit any database encoding.
        String reason = new Reply(0, Objects.requireNonNullElse(event.reason(), "No reason was given."))
                .redacted()
                .replaceAll("[^ -~]", "?");
        Instant deliveredAt = isPlausible ? at : now;
        return new Delivery(
                provider,
                Delivery.storableId(event.providerId()),
                event.type() == Type.DELIVERED ? deliveredAt : null,
                event.type().isFailure() ? reason : null);
    }
}
