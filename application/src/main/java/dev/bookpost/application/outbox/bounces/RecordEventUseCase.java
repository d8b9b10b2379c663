package dev.bookpost.application.outbox.bounces;

import dev.bookpost.application.outbox.bounces.RecordBounceUseCase.Match;
import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.DeliveryEvent;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Applies authentic delivery events to their emails. An unfinished email ends as sent, even if it is leased, unless the
 * event says that it was not sent: then it can be tried again. Applying an event again changes nothing.
 *
 * <p>The email ends at once, under its row's lock, so that claims and settling need no lookup and dead emails no sweep.
 *
 * <p>An event cannot stop a retry that a process has already claimed. If an operator has requeued the email since the
 * event happened, the event is recorded and the email stays queued.
 *
 * <p>An event without a tracking code is matched by the provider's message id. Bookpost learns that id from the provider's
 * reply, or from an earlier event that had the code. Over SMTP, only Amazon SES replies with its id.
 *
 * @param transactions the dispatcher's, so that an email is finished here as it would be there
 * @param observer hears of the emails that an event has ended
 * @param onDelivered is given the ids of the emails whose delivery has been recorded for the first time
 */
@NullMarked
public record RecordEventUseCase(
        OutboxStore store,
        OutboxTransactions transactions,
        MailRules rules,
        RecordBounceUseCase recordBounce,
        DispatchObserver observer,
        Consumer<List<UUID>> onDelivered,
        InstantSource clock) {
    /**
     * Applies up to a few hundred events, in a few round trips. Returns those that it ignored, because they identify none of our emails or
     * name another recipient.
     */
    public List<DeliveryEvent> record(String provider, List<DeliveryEvent> events) {
        Function<DeliveryEvent, List<TrackingCode>> codes = findCodes(events);
        KnownEmails emails =
                KnownEmails.read(store.bounces(), events.stream().map(codes).flatMap(List::stream));
        List<AppliedEvents.Item> items = new ArrayList<>();
        List<DeliveryEvent> others = new ArrayList<>();
        for (DeliveryEvent event : events) {
            emails.of(codes.apply(event)).stream()
                    .filter(email -> event.recipient().isEmpty()
                            || EmailAddress.parseAnyHost(event.recipient()).equals(Optional.of(email.recipient())))
                    .findFirst()
                    .ifPresentOrElse(email -> items.add(new AppliedEvents.Item(email, event)), () -> others.add(event));
        }
        if (!items.isEmpty()) {
            apply(provider, items);
        }
        return recordAsReports(others);
    }

    private Function<DeliveryEvent, List<TrackingCode>> findCodes(List<DeliveryEvent> events) {
        Set<String> providerIds = events.stream()
                .filter(event -> event.codes().isEmpty())
                .flatMap(event -> Stream.ofNullable(Delivery.storableId(event.providerId())))
                .collect(Collectors.toSet());
        Map<String, List<TrackingCode>> found = providerIds.isEmpty()
                ? Map.of()
                : store.call(outbox -> outbox.deliveries().findCodes(providerIds));
        return event -> event.codes().isEmpty()
                ? Optional.ofNullable(Delivery.storableId(event.providerId()))
                        .map(found::get)
                        .orElse(List.of())
                : event.codes();
    }

    private void apply(String provider, List<AppliedEvents.Item> items) {
        long start = System.nanoTime();
        AppliedEvents.Outcome outcome = transactions.call(
                outbox -> new AppliedEvents(outbox, transactions, rules, provider, clock.instant()).apply(items));
        if (!outcome.ended().isEmpty()) {
            observer.settled(outcome.ended(), Duration.ofNanos(System.nanoTime() - start));
        }
        if (!outcome.delivered().isEmpty()) {
            onDelivered.accept(outcome.delivered());
        }
        Set<UUID> undone = store.bounces().deleteSoftBefore(outcome.undoesBouncesUntil());
        List<Match> bounces = outcome.bounces().stream()
                .map(match -> undone.contains(match.email().id())
                        ? new Match(match.email().withoutSoftBounce(), match.bounce())
                        : match)
                .toList();
        if (recordBounce.record(bounces)) {
            undoIfDeliveredMeanwhile(bounces);
        }
    }

    /** Another request may have recorded a later delivery, and looked for these bounces before they were written. */
    private void undoIfDeliveredMeanwhile(List<Match> bounces) {
        List<UUID> ids = bounces.stream()
                .map(Match::bounce)
                .filter(bounce -> bounce.type() == BounceType.SOFT)
                .map(NewBounce::emailId)
                .toList();
        if (!ids.isEmpty()) {
            Map<UUID, Instant> until = new HashMap<>();
            store.call(outbox -> outbox.deliveries().find(ids))
                    .forEach((id, known) ->
                            AppliedEvents.deliveryTimeIn(known).ifPresent(at -> until.put(id, at.minusSeconds(1))));
            store.bounces().deleteSoftBefore(until);
        }
    }

    /** A mailbox's rules also match a complaint whose recipient is masked, and a bounce of a combined message. Returns the rest. */
    private List<DeliveryEvent> recordAsReports(List<DeliveryEvent> events) {
        Map<BounceReport, Match> matches = recordBounce.match(events.stream()
                .map(RecordEventUseCase::toReport)
                .filter(report -> report.type() != BounceType.NONE)
                .toList());
        recordBounce.record(List.copyOf(matches.values()));
        return events.stream()
                .filter(event -> !matches.containsKey(toReport(event)))
                .toList();
    }

    private static BounceReport toReport(DeliveryEvent event) {
        return new BounceReport(
                event.recipient(),
                event.type().bounce(),
                event.status(),
                event.codes(),
                event.details().at(null));
    }
}
