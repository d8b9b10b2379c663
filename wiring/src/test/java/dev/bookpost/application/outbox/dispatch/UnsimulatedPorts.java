package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.capture.CaptureRepository;
import dev.bookpost.domain.outbox.contents.AddedEmail;
import dev.bookpost.domain.outbox.contents.SiblingEmails;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.events.EventRepository;
import dev.bookpost.domain.outbox.providers.DeliveryRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.store.ClaimLimits;
import dev.bookpost.domain.outbox.store.Idleness;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.outbox.store.ProvisionalRepository;
import dev.bookpost.domain.outbox.store.RecipientTally;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** The parts of a store that the simulation leaves out. */
abstract class UnsimulatedPorts implements OutboxStore, OutboxRepository, DeliveryRepository {

    /** Every email is small. */
    @Override
    public OutboxRepository within(ClaimLimits limits) {
        return this;
    }

    @Override
    public boolean deleteWithoutHistory(UUID id) {
        return false;
    }

    @Override
    public boolean isOnlyRefused(String recipient) {
        return false;
    }

    // Nothing that the simulation checks reads these back.

    @Override
    public void merge(Map<UUID, Delivery> deliveries) {}

    @Override
    public Map<UUID, Delivery> find(Collection<UUID> ids) {
        return Map.of();
    }

    @Override
    public Map<String, List<TrackingCode>> findCodes(Collection<String> providerIds) {
        return Map.of();
    }

    @Override
    public List<ProviderStatus> reports() {
        return List.of();
    }

    // Nothing in the simulation calls these.

    @Override
    public void keepPublished(Collection<Mail> mails, Duration delay) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ProvisionalRepository provisional() {
        throw new UnsupportedOperationException();
    }

    @Override
    public RecipientTally tally() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ResendRepository resends() {
        throw new UnsupportedOperationException();
    }

    @Override
    public <R> R manage(Function<OperatorRepository, R> work) {
        throw new UnsupportedOperationException();
    }

    @Override
    public UUID add(Connection connection, SiblingEmails siblings) {
        throw new UnsupportedOperationException();
    }

    @Override
    public AddedEmail addReturningCode(Connection connection, SiblingEmails siblings, UUID sharedId) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean withdraw(Connection connection, UUID id) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<TrackedMail> findByReference(UUID reference) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void erase(EmailAddress address) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean parkLongGroups() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CaptureRepository captures() {
        throw new UnsupportedOperationException();
    }

    @Override
    public BounceRepository bounces() {
        throw new UnsupportedOperationException();
    }

    @Override
    public MailboxStatus mailboxStatus() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void postpone(Connection connection, List<UUID> ids, Duration delay, Instant notBefore) {
        throw new UnsupportedOperationException();
    }

    @Override
    public EventRepository events() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Idleness idleness() {
        return new Idleness(isIdle(), false);
    }
}
