package dev.bookpost.application.studio.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The resources and members that a transaction has locked in order to change bookings. The overview of
 * {@link dev.bookpost.application.studio.lifecycle} gives the order of the locks.
 */
@NullMarked
public final class BookingLocks {
    private final Transaction tx;
    private final BookingLifecycle lifecycle;
    private final BookingFacts facts;
    private final ChangeNotes notes = new ChangeNotes();
    private final Map<UUID, Resource> resources = new HashMap<>();
    private final Map<UUID, Optional<Member>> members = new HashMap<>();
    private final Set<UUID> entryIds = new HashSet<>();
    private boolean coversAllEntries;
    private @Nullable Slot lockedPeriod;

    public BookingLocks(Transaction tx, BookingLifecycle lifecycle) {
        this.lifecycle = lifecycle;
        this.tx = tx;
        this.facts = new BookingFacts(tx);
    }

    public void lockResources(Stream<UUID> ids) {
        Set<UUID> missing = ids.filter(id -> !resources.containsKey(id)).collect(Collectors.toSet());
        if (!missing.isEmpty()) {
            tx.resources().lockWithShared(missing).forEach(resource -> resources.put(resource.id(), resource));
        }
        if (!resources.keySet().containsAll(missing)) {
            throw Refusal.notFound();
        }
    }

    /** Only the first slot is the {@link #lockedPeriod}. A move gives the time that it frees, and then the one that it takes. */
    void lockResourceDuring(UUID id, List<Slot> slots) {
        tx.resources().lockDuring(id, slots).forEach(resource -> resources.put(resource.id(), resource));
        if (!resources.containsKey(id)) {
            throw Refusal.notFound();
        }
        if (resource(id).requirements().isShared()) {
            lockedPeriod = resource(id).rules().withBreak(slots.getFirst());
        }
    }

    /** Returns the period for which teachers and rooms are locked, if these are hour locks. */
    public Optional<Slot> lockedPeriod() {
        return Optional.ofNullable(lockedPeriod);
    }

    void lockMembers(Stream<UUID> ids) {
        List<UUID> missing =
                ids.filter(id -> !members.containsKey(id)).distinct().toList();
        if (missing.size() > 1) {
            tx.members().lockAll(missing).forEach(member -> members.put(member.id(), Optional.of(member)));
            missing.forEach(id -> members.putIfAbsent(id, Optional.empty()));
        } else {
            missing.forEach(id -> members.put(id, tx.members().lock(id)));
        }
    }

    /** Notes that the members of these entries are being locked. */
    void cover(List<WaitlistEntry> entries) {
        entries.forEach(entry -> entryIds.add(entry.id()));
    }

    /** Notes that everyone who waits for a locked resource is being locked. */
    void coverAllEntries() {
        coversAllEntries = true;
    }

    /** Reads the waitlist entries that may be promoted or ended under these locks, in order of joining. */
    public List<WaitlistEntry> coveredEntries() {
        if (coversAllEntries) {
            return tx.waitlists().ofResources(resourceIds());
        }
        return entryIds.isEmpty() ? List.of() : tx.waitlists().findAll(entryIds);
    }

    public BookingLifecycle lifecycle() {
        return lifecycle;
    }

    /** Locks a booking and returns its current state. */
    public Booking lock(Booking booking) {
        requireLocksFor(booking);
        return tx.bookings().lock(booking.id()).orElseThrow(Refusal::notFound);
    }

    void requireLocksFor(Booking booking) {
        if (!resources.containsKey(booking.resourceId()) || !members.containsKey(booking.memberId())) {
            throw new IllegalStateException("Lock the resource and member before booking " + booking.id());
        }
    }

    /** Returns the transaction that holds the locks. */
    public Transaction tx() {
        return tx;
    }

    /** Returns a resource as it was when it was locked. */
    public Resource resource(UUID id) {
        return requireNonNull(resources.get(id), "The resource is not locked");
    }

    /**
     * Returns a member as they were when they were locked.
     *
     * @throws Refusal if the member does not exist or has been erased
     */
    public Member member(UUID id) {
        return requireNonNull(members.get(id), "The member is not locked").orElseThrow(Refusal::notFound);
    }

    /** Whether a member whom this transaction tried to lock no longer exists. */
    public boolean isErased(UUID memberId) {
        return requireNonNull(members.get(memberId), "The member is not locked").isEmpty();
    }

    /** Returns the ids of all locked resources, including those locked because of a teacher or room. */
    public Set<UUID> resourceIds() {
        return Set.copyOf(resources.keySet());
    }
    /** Returns the operations that features can perform under these locks. */
    public Seats seats() {
        return new Seats(this, lifecycle);
    }
    /** Saves a locked resource, so that later steps of the transaction see the change. */
    public void save(Resource resource) {
        tx.resources().save(resource);
        if (resource.requirements().isShared()
                && !resource(resource.id()).requirements().isShared()) {
            // The later steps can promote someone, who now needs the teacher or room.
            tx.resources().lockWithShared(List.of(resource.id()));
        }
        tx.events().add(StudioEvent.resourceUpdated(resource.id(), lifecycle.now()));
        resources.put(resource.id(), resource);
    }

    /** Returns the arguments and notes of the change that holds these locks. */
    public ChangeNotes notes() {
        return notes;
    }

    /** Reads the view of a booking whose resource is locked. */
    public BookingView view(Booking booking) {
        return BookingView.of(facts, booking, resource(booking.resourceId()), lifecycle.now());
    }

    /** Returns the facts that the steps under these locks share. */
    public BookingFacts facts() {
        return facts;
    }

    public ChangePolicy policyAfter(BookingEvent event) {
        return facts.policy(event.booking(), resource(event.booking().resourceId()));
    }
}
