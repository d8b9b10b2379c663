package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.routing.ProviderAssignments;
import dev.bookpost.domain.outbox.Delivery;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.capture.Captures;
import dev.bookpost.domain.outbox.providers.DeliveryRepository.Assignment;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.domain.outbox.store.WaitRepository;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An email that this process holds under a lease. It passes from the claim to the send to the settle use case. */
@NullMarked
public final class ClaimedEmail {

    private final Mail mail;
    private final long reservedBytes;
    private final ProviderAssignments.Choice choice;
    private final InstantSource databaseClock;
    private final long claimedAt;
    private final List<ClaimedEmail> siblings = new ArrayList<>();
    private volatile Lease lease;
    private volatile @Nullable SendReceipt receipt;
    private volatile WaitRepository.@Nullable Wait waitMark;

    ClaimedEmail(
            Mail mail,
            Lease lease,
            long reservedBytes,
            ProviderAssignments.Choice choice,
            InstantSource databaseClock) {
        this.databaseClock = databaseClock;
        this.claimedAt = lease.clock().getAsLong();
        this.choice = choice;
        this.reservedBytes = reservedBytes;
        this.mail = mail;
        this.lease = lease;
    }

    /** Returns the email as it was claimed. */
    public Mail mail() {
        return mail;
    }

    /** Lets a sibling take its place in the queue, and share its send. Call it before it is queued. */
    void attach(ClaimedEmail sibling) {
        siblings.add(sibling);
    }

    /** Returns this email, followed by those that are attached to it. */
    List<ClaimedEmail> withSiblings() {
        return siblings.isEmpty()
                ? List.of(this)
                : Stream.concat(Stream.of(this), siblings.stream()).toList();
    }

    /** Returns the current time by the clock that the email's own times come from. */
    Instant now() {
        return databaseClock.instant();
    }

    /** Returns when the claim ended, on the monotonic clock. */
    long claimedAt() {
        return claimedAt;
    }

    /** Returns its share of the {@link MemoryBudget}. */
    long reservedBytes() {
        return reservedBytes;
    }

    /** Returns the name of the provider that the claim chose, which is empty for an unnamed gateway. */
    String provider() {
        return choice.assignment().provider();
    }

    /** See {@link ProviderAssignments.Choice}. */
    boolean isRepeatDeduplicated() {
        return choice.isRepeatDeduplicated();
    }

    String idempotencyKey() {
        return SendRequest.keyOf(mail, choice.assignment().keyGeneration());
    }

    void noteWait(WaitRepository.@Nullable Wait mark) {
        waitMark = mark;
    }

    /** Returns why the email waits after a failed attempt. */
    Optional<WaitRepository.Wait> waitMark() {
        return Optional.ofNullable(waitMark);
    }

    void noteReceipt(SendReceipt received) {
        receipt = received;
    }

    /**
     * Returns the assignment to store with the result, if the claim's may be missing or wrong. An email belongs to the
     * last provider that may have accepted it.
     */
    Optional<Assignment> finalAssignment() {
        SendReceipt received = receipt;
        return switch (received == null ? null : received.outcome()) {
            case SendOutcome.Delivered delivered
            when Captures.isCapture(delivered) -> Optional.of(new Assignment(Provider.CAPTURE.id(), 0, now()));
            case SendOutcome.Delivered delivered -> Optional.empty();
            case SendOutcome.Rejected rejected
            when rejected.uncertain() && !provider().isEmpty() -> Optional.of(choice.assignment());
            case null, default -> Optional.ofNullable(choice.movedFrom());
        };
    }

    /** Returns what the provider's reply adds to the email's record. */
    Optional<Delivery> delivery() {
        return Optional.ofNullable(receipt)
                .map(SendReceipt::providerId)
                .filter(id -> !provider().isEmpty())
                .map(id -> new Delivery(provider(), id, null, null));
    }

    Lease lease() {
        return lease;
    }

    void renew(Lease renewed) {
        lease = renewed;
    }

    /** Whether the stored lease, looked up by email id, is still the one from this claim. */
    boolean hasLease(Map<UUID, UUID> storedLeases) {
        return lease.id().equals(storedLeases.get(mail.id()));
    }
}
