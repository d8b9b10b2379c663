package dev.bookpost.http.studio.pages;

import dev.bookpost.application.studio.member.Newcomers;
import dev.bookpost.domain.studio.member.Member;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What pages say to a member who has yet to confirm their address. */
@NullMarked
public record Unconfirmed(Page page, Member member) {
    /** Returns nothing unless the visitor's bookings wait for a confirmation. */
    public static Optional<Unconfirmed> visitorOf(Page page) {
        return page.member()
                .filter(page.useCases().approvals()::waitsForAddress)
                .map(member -> new Unconfirmed(page, member));
    }

    private Newcomers newcomers() {
        return page.useCases().newcomers();
    }

    /** It reads the database. */
    public String address() {
        return newcomers().addressToConfirm(member).value();
    }

    /** Returns the waitlist that the member has asked to join. It reads the database. */
    public Optional<RequestedWaitlist> awaited() {
        return newcomers().waitlistRequest(member).map(request -> new RequestedWaitlist(page, request));
    }
}
