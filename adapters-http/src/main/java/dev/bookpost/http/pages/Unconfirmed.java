package dev.bookpost.http.pages;

import dev.bookpost.application.member.internal.Newcomers;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.member.Member;
import dev.bookpost.http.UseCases;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What pages say to a member who has yet to confirm their address. */
@NullMarked
record Unconfirmed(Page page, Member member) {
    /** Returns nothing unless the visitor's bookings wait for a confirmation. */
    static Optional<Unconfirmed> visitorOf(Page page) {
        return page.member()
                .filter(page.useCases().approvals()::waitsForAddress)
                .map(member -> new Unconfirmed(page, member));
    }

    static Newcomers newcomers(UseCases useCases) {
        return new Newcomers(useCases.members().transactions(), useCases.waitlists(), useCases.clock());
    }

    /** Names the class and time whose waitlist the member joins by confirming. It reads the database. */
    Optional<String> awaitedTime() {
        return newcomers(page.useCases())
                .waitlistRequest(member)
                .filter(request -> request.slot().start().isAfter(page.now()))
                .map(request -> {
                    Resource resource = page.useCases().resources().get(request.resourceId());
                    return page.join(
                            page.text(resource.name()),
                            page.times(resource.rules().zone())
                                    .dayAndClock(request.slot().start()));
                });
    }
}
