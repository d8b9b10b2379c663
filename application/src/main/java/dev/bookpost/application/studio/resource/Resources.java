package dev.bookpost.application.studio.resource;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.availability.ClosedTimes;
import dev.bookpost.application.studio.availability.FreeTimes;
import dev.bookpost.application.studio.availability.NextTime;
import dev.bookpost.application.studio.booking.ClosureRefunds;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.heldseats.ChangedSessions;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.application.studio.resource.StudioForm.ClosureForm;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Created;
import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Occupancy.FreeSlot;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The studio, what can be booked there, and when it is free. No change moves or cancels a booking. */
public record Resources(Transactions transactions, Reminders reminders, Clock clock, BookingLifecycle lifecycle) {

    private static final Logger log = LoggerFactory.getLogger(Resources.class);
    private static final Page.Request EVERYTHING = new Page.Request(null, 500);
    private static final int REMINDERS_REFRESHED_AT_ONCE = 20;

    public Studio studio() {
        return transactions.call(tx -> tx.resources().studio());
    }

    /** @param change is given the present state, which nobody else changes meanwhile */
    public Studio changeStudio(Member operator, UnaryOperator<StudioForm> change) {
        Access.toChange(operator);
        return edit(tx -> {
            Studio present = tx.resources().lockStudio();
            Studio studio = change.apply(StudioForm.of(present)).toStudio(present.brand(), clock.instant());
            new StudioAddress(lifecycle).save(tx, present, studio);
            if (!studio.closures().equals(present.closures())) { // first, because resources are locked before the rest
                closuresChanged(tx, tx.resources().all(), present.closures(), studio.closures());
            }
            if (present.zone().getId().equals("UTC") && !studio.zone().equals(present.zone())) {
                adoptFirstZone(tx, present.zone(), studio.zone());
            }
            if (!told(studio).equals(told(present))) {
                reminders.refreshLater(tx, reminders.upcoming(null, null));
            }
            return studio;
        });
    }

    /** Returns the studio as a form describes it, without saving anything. */
    public Studio preview(Studio present, StudioForm form) {
        return form.toStudio(present.brand(), clock.instant());
    }

    /** Returns a resource as a form describes it, without saving anything. */
    public Resource preview(Resource present, ResourceForm form) {
        return form.toEdited(present, clock.instant());
    }

    /** Returns what {@link #addOrReplace} would save. It has that id, so a form that is sent twice does not clash with itself. */
    public Resource previewNew(Studio studio, String requestKey, ResourceForm form) {
        return form.toResource(idOfNew(requestKey, form), studio, clock.instant());
    }

    private static UUID idOfNew(String requestKey, ResourceForm form) {
        return UUID.nameUUIDFromBytes((requestKey + form.names()).getBytes(StandardCharsets.UTF_8));
    }

    /** Operators created before the studio had a time zone got the default one. */
    private static void adoptFirstZone(Transaction tx, ZoneId before, ZoneId chosen) {
        tx.members().operators().stream()
                .flatMap(operator -> tx.members().lock(operator.id()).stream())
                .filter(operator -> operator.zone().equals(before))
                .forEach(operator -> tx.members().save(operator.withZone(chosen)));
    }

    /** Withdraws or restores the reminders of the times that were closed or reopened, and returns lost visits. */
    private void closuresChanged(Transaction tx, List<Resource> resources, List<Closure> before, List<Closure> after) {
        List<Closure> changed = Stream.concat(before.stream(), after.stream())
                .filter(closure -> before.contains(closure) != after.contains(closure))
                .toList();
        Map<Resource, Slot> periods = new LinkedHashMap<>();
        resources.forEach(resource -> ClosedTimes.spanning(changed, resource.rules().zone(), clock.instant())
                .ifPresent(period -> periods.put(resource, period)));
        new ClosureRefunds(lifecycle).during(tx, periods);
        periods.forEach((resource, period) -> reminders.refreshLater(
                tx, new Filter(BookingState.Status.CONFIRMED, resource.id(), null, period.start(), period.end())));
    }

    /** Returns the visits of closed bookings that have started without being cancelled. Call it every minute. */
    public void returnClosedVisits() {
        ClosureRefunds.catchUp(transactions, lifecycle);
    }

    /** Commits an edit and rewrites the first reminders that it affects. A scheduled job rewrites the rest. */
    private <T> T edit(Function<Transaction, T> work) {
        T result = transactions.call(work);
        try {
            reminders.refreshQueued(transactions, REMINDERS_REFRESHED_AT_ONCE);
        } catch (RuntimeException e) { // the edit is saved and must not be reported as failed
            log.warn("Could not update reminders. They will be retried in the background.", e);
        }
        return result;
    }

    public Page<Resource> list(Page.Request page) {
        return transactions.call(tx -> tx.resources().list(false, page));
    }

    public Page<Resource> archived(Member reader, Page.Request page) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.resources().list(true, page));
    }

    /** What can be booked, then what is archived. */
    public List<Resource> all(Member reader) {
        Access.toRead(reader);
        List<Resource> all = transactions.call(tx -> tx.resources().all());
        return Stream.of(false, true)
                .flatMap(archived -> all.stream().filter(resource -> resource.archived() == archived).limit(EVERYTHING.limit()))
                .toList();
    }

    /** @param bookings how many lie in it, at least in part: they stay until somebody cancels them */
    public record Closed(ClosureForm closure, Filter during, int bookings) {}

    /**
     * Those that are not over, and first those with bookings: somebody has to look at them.
     *
     * @param id null: the closures hold for every resource
     */
    public List<Closed> closed(Member reader, UUID id, List<Closure> closures, ZoneId zone) {
        Access.toRead(reader);
        return transactions.call(tx -> closures.stream()
                .filter(closure -> closure.to().atZone(zone).toInstant().isAfter(clock.instant()))
                .sorted(Comparator.comparing(Closure::from))
                .map(closure -> {
                    Filter during = new Filter(
                            null, id, null, closure.from().atZone(zone).toInstant(),
                            closure.to().atZone(zone).toInstant());
                    return new Closed(ClosureForm.of(closure), during, tx.bookings().countLive(during));
                })
                .sorted(Comparator.comparing(closed -> closed.bookings() == 0))
                .toList());
    }

    public Resource get(UUID id) {
        return transactions.call(tx -> tx.resources().get(id));
    }

    /** Returns existing resources, in the order of their ids in the list. */
    public List<Resource> getAll(List<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : transactions.call(tx -> ids.stream().map(tx.resources().lookupOf(ids.stream())).toList());
    }

    private static List<Object> told(Studio studio) {
        return List.of(studio.name(), studio.address(), studio.phone());
    }

    /** What reminders say about a resource, and when. */
    private static List<Object> told(Resource resource) {
        return List.of(resource.name(), resource.location(), resource.rules().zone(), resource.freeCancelHours(),
                resource.reminderLead(), resource.requirements().teacher(), resource.requirements().room());
    }

    /** Adds a resource from a page. Sending the form again with the same key and names replaces that resource. */
    public Resource addOrReplace(Member operator, String requestKey, ResourceForm form) {
        Access.toChange(operator);
        UUID id = idOfNew(requestKey, form);
        return transactions.call(tx -> {
            Resource resource = form.toResource(id, tx.resources().studio(), clock.instant());
            boolean replaces = tx.resources().find(id).isPresent();
            saveNew(tx, resource);
            if (replaces) { // That is an edit, so nobody may book its teacher or room meanwhile.
                tx.resources().lockWithShared(List.of(id));
            }
            return resource;
        });
    }

    /** Adds a resource. A repeated key never changes it: different values are a conflict. */
    public Created<Resource> add(Member operator, String requestKey, ResourceForm form) {
        Access.toChange(operator);
        UUID id = UUID.nameUUIDFromBytes((operator.id() + " " + requestKey).getBytes(StandardCharsets.UTF_8));
        return transactions.call(tx -> {
            Resource resource = form.toResource(id, tx.resources().lockStudio(), clock.instant());
            Optional<Resource> earlier = tx.resources().find(id);
            if (earlier.isEmpty()) {
                saveNew(tx, resource);
            } else if (!ResourceForm.of(earlier.get()).equals(ResourceForm.of(resource))) {
                throw new Refusal(Refusal.Code.IDEMPOTENCY_CONFLICT);
            }
            return new Created<>(resource, earlier.isPresent());
        });
    }

    private void saveNew(Transaction tx, Resource resource) {
        tx.resources().save(resource);
        tx.events().add(StudioEvent.resourceUpdated(resource.id(), clock.instant()));
    }

    /** @param change is given the present state, which nobody else changes meanwhile */
    public Resource change(Member operator, UUID id, UnaryOperator<ResourceForm> change) {
        Access.toChange(operator);
        return edit(tx -> {
            BookingLocks locks = lifecycle.lockToChange(tx, id, List.of());
            Resource present = locks.resource(id);
            Resource edited = change.apply(ResourceForm.of(present)).toEdited(present, clock.instant());
            ChangedSessions sessions = new ChangedSessions(tx, present, edited, clock.instant());
            Resource changed = sessions.carry();
            locks.save(changed);
            if (changed.freeCancelHours() > present.freeCancelHours()) {
                tx.terms().keepDeadline(id, present.freeCancelHours(), clock.instant());
            }
            if (changed.archived() && !present.archived()) {
                tx.terms().recordArchived(id, clock.instant());
            }
            closuresChanged(tx, List.of(changed), present.ownRules().closures(), changed.ownRules().closures());
            if (sessions.mayDiffer()) {
                Slot upcoming = Slot.of(clock.instant(), ChronoUnit.CENTURIES.getDuration());
                new ClosureRefunds(lifecycle).during(tx, Map.of(changed, upcoming));
            }
            if (ChangedDetails.record(tx, present, changed, clock.instant())) {
                lifecycle.revise(locks, id);
            }
            lifecycle.availabilityChanged(locks);
            if (sessions.mayDiffer() || !told(changed).equals(told(present))) {
                reminders.refreshLater(tx, reminders.upcoming(id, null));
            }
            return changed;
        });
    }

    /** @param next the first free time of the shortest length; empty: there is none within a month */
    public record Offer(Resource resource, Optional<FreeSlot> next) {}

    public List<Offer> offers() {
        return nextTimes().entrySet().stream()
                .map(next -> new Offer(
                        next.getKey(), next.getValue() instanceof NextTime.Free free ? Optional.of(free.time()) : Optional.empty()))
                .toList();
    }

    /** Returns the next free time of each resource, or why it has none. */
    public Map<Resource, NextTime> nextTimes() {
        Instant now = clock.instant();
        return transactions.call(tx -> {
            List<Resource> resources = tx.resources().list(false, EVERYTHING).items().stream()
                    .filter(resource -> !resource.ownRules().hasEnded(now))
                    .toList();
            Map<UUID, NextTime> byId = FreeTimes.nextOfEach(tx, resources, now);
            Map<Resource, NextTime> inOrder = new LinkedHashMap<>();
            resources.forEach(resource -> inOrder.put(resource, byId.get(resource.id())));
            return inOrder;
        });
    }

    /** Returns the times on these days, of which the last is not one, including those that are full. */
    public List<FreeSlot> timesOn(Resource resource, LocalDate from, LocalDate to, int minutes) {
        return occupancyOn(resource, from, to).timesOn(from, to, minutes, clock.instant());
    }

    /** Returns what is taken on these days, of which the last is not one. */
    public Occupancy occupancyOn(Resource resource, LocalDate from, LocalDate to) {
        return transactions.call(tx -> tx.bookings().occupancy(resource, resource.rules().days(from, to)));
    }

    /** Returns the booked times of a resource that overlap a period. */
    public Occupancy occupancy(UUID id, Slot period) {
        return transactions.call(tx -> tx.bookings().occupancy(tx.resources().get(id), period));
    }
}
