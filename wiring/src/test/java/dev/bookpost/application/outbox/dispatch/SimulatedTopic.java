package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.store.ClaimSource;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Passes emails from publishers to consumers as the Kafka adapters do. */
final class SimulatedTopic {

    /** The publisher's lease, by email id. */
    private final Map<UUID, UUID> records = new LinkedHashMap<>();

    boolean isEmpty() {
        return records.isEmpty();
    }

    Providers publisher() {
        MailGateway gateway = mail -> {
            records.put(mail.id(), mail.progress().lease());
            return new SendOutcome.Published(null);
        };
        return Providers.unnamed(gateway).claimingFrom(new ClaimSource() {
            @Override
            public List<Mail> lockDue(OutboxRepository outbox, int limit) {
                return outbox.lockDue(limit);
            }

            @Override
            public Optional<Mail> lockAbandoned(OutboxRepository outbox) {
                return Optional.empty();
            }
        });
    }

    Providers consumer(Providers senders) {
        return senders.wrapPrimary(SimulatedTopic::sendingOnly).claimingFrom(new ClaimSource() {
            @Override
            public List<Mail> lockDue(OutboxRepository outbox, int limit) {
                Map<UUID, UUID> polled = new LinkedHashMap<>();
                records.entrySet().stream().limit(limit).forEach(each -> polled.put(each.getKey(), each.getValue()));
                polled.keySet().forEach(records::remove);
                return outbox.lockPublished(polled, limit).stream()
                        .map(mail -> mail.with(mail.progress().waitingFor(Duration.ZERO)))
                        .toList();
            }

            @Override
            public Optional<Mail> lockAbandoned(OutboxRepository outbox) {
                return outbox.lockAbandoned();
            }
        });
    }

    private static MailGateway sendingOnly(MailGateway provider) {
        return new MailGateway() {
            @Override
            public SendOutcome send(Mail mail) {
                return provider.send(mail);
            }

            @Override
            public SendReceipt submit(SendRequest request) {
                return provider.submit(request);
            }

            @Override
            public boolean recognisesRepeats() {
                return provider.recognisesRepeats();
            }
        };
    }
}
