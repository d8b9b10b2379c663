package dev.bookpost.application.desk;

import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.DeliveryFigures;
import dev.bookpost.domain.outbox.DeliveryRepository;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.Provider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads what is known about the email providers, and about emails at their provider. */
@NullMarked
public record Deliveries(Transactions transactions) {
    /**
     * An email and its record.
     *
     * @param delivery null if nothing is known, which is usual for an email that was sent over SMTP
     */
    public record Entry(TrackedMail mail, @Nullable Delivery delivery) {
        /** Returns when the email arrived, unless it also bounced. */
        public @Nullable Instant deliveredAt() {
            return delivery == null || mail.bounced() ? null : delivery.deliveredAt();
        }

        /** Whether the email was stored instead of being sent. */
        public boolean wasCaptured() {
            return delivery != null && delivery.provider().equals(Provider.CAPTURE.id());
        }

        /** Returns why the provider did not send the email, if it reported that. */
        public @Nullable String failure() {
            return delivery == null ? null : delivery.failure();
        }
    }

    /** Adds the records to emails that the caller has already been allowed to read. */
    public List<Entry> of(List<TrackedMail> mails) {
        Map<UUID, Delivery> records = find(mails.stream().map(TrackedMail::id).toList());
        return mails.stream()
                .map(mail -> new Entry(mail, records.get(mail.id())))
                .toList();
    }

    /** Returns those of the bounced emails that never left their provider. */
    public Set<UUID> notSent(List<DeliveryFigures.BouncedEmail> bounced) {
        return find(bounced.stream().map(DeliveryFigures.BouncedEmail::id).toList()).entrySet().stream()
                .filter(record -> record.getValue().failure() != null)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Map<UUID, Delivery> find(List<UUID> ids) {
        return ids.isEmpty() ? Map.of() : read(stored -> stored.find(ids), Map.of());
    }

    /** Returns the state of the primary provider and then of the fallback, or nothing while no dispatcher runs. */
    public List<ProviderStatus> providers(Member reader) {
        Access.toRead(reader);
        return ProviderStatus.combine(read(DeliveryRepository::reports, List.of()));
    }

    /** Returns how many emails of the last 24 hours were captured and are still kept. */
    public int recentCaptures(Member reader) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.mailDesk()
                .captures()
                .map(stored -> stored.countSince(tx.mailDesk().now().minus(Duration.ofDays(1))))
                .orElse(0));
    }

    private <T> T read(Function<DeliveryRepository, T> query, T withoutRecords) {
        return transactions.call(tx -> tx.mailDesk().deliveries().map(query).orElse(withoutRecords));
    }
}
