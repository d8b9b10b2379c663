package dev.bookpost.http;

import dev.bookpost.application.booking.Approvals;
import dev.bookpost.application.booking.Bookings;
import dev.bookpost.application.booking.Branding;
import dev.bookpost.application.booking.Resources;
import dev.bookpost.application.desk.Mails;
import dev.bookpost.application.member.Accounts;
import dev.bookpost.application.member.FirstRun;
import dev.bookpost.application.member.Members;
import java.time.Clock;

/** What can be done from outside. */
public record UseCases(
        Members members, Accounts accounts, Resources resources, Bookings bookings, Approvals approvals,
        Mails mails, Branding branding, Clock clock, FirstRun firstRun) {

    public UseCases(
            Members members, Accounts accounts, Resources resources, Bookings bookings, Approvals approvals,
            Mails mails, Branding branding, Clock clock) {
        this(members, accounts, resources, bookings, approvals, mails, branding, clock,
                new FirstRun(members.transactions(), members.passwords(), clock));
    }
}
