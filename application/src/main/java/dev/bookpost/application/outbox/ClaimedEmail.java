package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Mail;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** An email that this process holds under a lease. It passes from the claim to the send to the settle use case. */
@NullMarked
public final class ClaimedEmail {

    private final Mail mail;
    private final long reservedBytes;
    private volatile Lease lease;

    ClaimedEmail(Mail mail, Lease lease) {
        this(mail, lease, 0);
    }

    ClaimedEmail(Mail mail, Lease lease, long reservedBytes) {
        this.reservedBytes = reservedBytes;
        this.mail = mail;
        this.lease = lease;
    }

    /** Returns the email as it was claimed. */
    public Mail mail() {
        return mail;
    }

    /** Returns its share of the {@link MemoryBudget}. */
    long reservedBytes() {
        return reservedBytes;
    }

    Lease lease() {
        return lease;
    }

    void renew(Lease renewed) {
        lease = renewed;
    }

    /** Whether the stored lease, looked up by email id, is still the one from this claim. */
    boolean isHeld(Map<UUID, UUID> storedLeases) {
        return lease.id().equals(storedLeases.get(mail.id()));
    }
}
