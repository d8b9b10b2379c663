package dev.bookpost.application.outbox.internal;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.application.outbox.RecordBounceUseCase;
import dev.bookpost.domain.outbox.BounceReport;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.DeliveryRepository;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.OutboxStore;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.internal.DeliveryEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Applies an authentic delivery event to its email. If the event proves that the provider accepted an unfinished email,
 * that email ends as sent, even if it is leased. Applying an event again changes nothing.
 *
 * @param observer hears of the emails that an event has ended
 * @param onDelivered is given the id of an email when its delivery is first recorded
 */
@NullMarked
public record RecordEventUseCase(
        OutboxStore store,
        RecordBounceUseCase recordBounce,
        DispatchObserver observer,
        Consumer<UUID> onDelivered,
        InstantSource clock) {
    /** Ignores an event unless it quotes the tracking code and the recipient of one of our emails. */
    public void record(String provider, DeliveryEvent event) {
        Optional<EmailAddress> recipient = EmailAddress.parseAnyHost(event.recipient());
        event.codes().stream()
                .filter(code -> recipient.isPresent()
                        && store.bounces().recipientOf(code).equals(recipient))
                .findFirst()
                .ifPresent(code -> update(code.emailId(), provider, event, recipient.orElseThrow()));
        recordBounce.process(new BounceReport(event.recipient(), event.type().bounce(), event.status(), event.codes()));
    }

    /**
     * @param ended the email, if the event ended it
     */
    private record Change(@Nullable Mail ended, boolean isFirstDelivery) {}

    private void update(UUID id, String provider, DeliveryEvent event, EmailAddress recipient) {
        long start = System.nanoTime();
        Change change = store.call(outbox -> {
            DeliveryRepository deliveries = outbox.deliveries().orElseThrow();
            // The email is locked before its record, as in a claim. Settling skips it meanwhile, and later finds it
            // gone.
            Optional<Mail> ended = deliveries
                    .lockUnfinished(id)
                    .filter(mail -> event.type() != DeliveryEvent.Type.FAILED
                            && mail.recipient().equals(recipient.value()))
                    .flatMap(mail -> asSent(mail, provider, event));
            outbox.save(ended.stream().toList());
            Delivery before = deliveries.find(List.of(id)).get(id);
            Delivery news = news(provider, event);
            deliveries.merge(Map.of(id, news));
            boolean wasDelivered = before != null && before.deliveredAt() != null;
            return new Change(ended.orElse(null), news.deliveredAt() != null && !wasDelivered);
        });
        if (change.ended() != null) {
            observer.settled(List.of(change.ended()), Duration.ofNanos(System.nanoTime() - start));
        }
        if (change.isFirstDelivery()) {
            onDelivered.accept(id);
        }
    }

    private static Optional<Mail> asSent(Mail mail, String provider, DeliveryEvent event) {
        Reply proof = new Reply(200, "An event from " + provider + " shows that it accepted this email.");
        return MailRules.onReportedAcceptance(mail, event.at()).map(progress -> mail.with(progress, proof));
    }

    private Delivery news(String provider, DeliveryEvent event) {
        Instant at = event.at();
        Instant now = clock.instant();
        boolean isPlausible = at != null && at.isAfter(Instant.EPOCH) && at.isBefore(now.plus(Duration.ofDays(1)));
        // The reason outlives the email's address, and must fit any database encoding.
        String reason = new Reply(0, Objects.requireNonNullElse(event.reason(), "No reason was given."))
                .withoutAddresses()
                .replaceAll("[^ -~]", "?");
        Instant deliveredAt = isPlausible ? at : now;
        return new Delivery(
                provider,
                Delivery.storableId(event.providerId()),
                event.type() == DeliveryEvent.Type.DELIVERED ? deliveredAt : null,
                event.type() == DeliveryEvent.Type.FAILED ? reason : null);
    }
}
