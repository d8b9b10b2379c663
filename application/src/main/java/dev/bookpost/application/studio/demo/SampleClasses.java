package dev.bookpost.application.studio.demo;

import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.application.studio.resource.Resources;
import dev.bookpost.domain.studio.booking.Occupancy.FreeSlot;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;

/** Finds times for the tour in the present timetable, because the sample's own bookings end a week after the first start. */
public record SampleClasses(Resources resources, Bookings bookings) {
    /** Far enough ahead that no reminder is sent during the tour. */
    private static final int FIRST_DAY = 3;

    private static final int LAST_DAY = 30;

    Wish free(Member member) {
        return first(member, Resource::isClass, time -> time.places() > 0);
    }

    /** Returns a private lesson that is taken. If it is still free, the other member books it without a confirmation. */
    Wish taken(Member member, Member other) {
        Wish wish = first(member, resource -> resource.capacity() == 1, time -> true);
        if (resources.occupancy(wish.resourceId(), wish.slot()).fits(wish.slot())) {
            bookings.book(other, new Wish(wish.resourceId(), other.id(), wish.slot(), "", null, false));
        }
        return wish;
    }

    private Wish first(Member member, Predicate<Resource> kind, Predicate<FreeSlot> usable) {
        return resources.offers().stream()
                .map(Resources.Offer::resource)
                .filter(kind)
                .filter(resource ->
                        !resource.requirements().pass() && resource.approval() == Resource.Approval.AUTOMATIC)
                .flatMap(resource -> timesOf(resource).stream()
                        .filter(usable)
                        .map(time -> new Wish(resource.id(), member.id(), time.slot(), "", null, true)))
                .filter(wish -> bookings.atSameTime(member, wish).isEmpty())
                .findFirst()
                .orElseThrow(() -> Refusal.because(Refusal.Code.WRONG_STATE, "tour.changed"));
    }

    private List<FreeSlot> timesOf(Resource resource) {
        LocalDate today =
                LocalDate.ofInstant(bookings.clock().instant(), resource.rules().zone());
        return resources.timesOn(
                resource,
                today.plusDays(FIRST_DAY),
                today.plusDays(LAST_DAY),
                resource.rules().shortestLength());
    }
}
