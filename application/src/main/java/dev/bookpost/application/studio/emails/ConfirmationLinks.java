package dev.bookpost.application.studio.emails;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Issues the links that confirm an address, under the member's lock. Once a member has corrected an unconfirmed address, links go only
 * to the correction, because the first address may be a stranger's. Reset links still go there, so its owner can always claim it.
 */
@NullMarked
public record ConfirmationLinks(Transaction tx, Instant now) {

    /** Returns where an unconfirmed member's links go: the account's address, or its correction. */
    public EmailAddress addressOf(Member member) {
        return tx.members().requestedAddress(member, now).orElse(member.email());
    }

    /** Returns a new link for this address. If it is a correction, the links to the first address end. */
    public Token issue(Member member, EmailAddress address) {
        if (isCorrection(member, address)) {
            tx.accountLinks().revokeConfirmations(member, member.email());
            tx.outbox().withdraw(MemberMails.WELCOME, member.id());
        }
        return tx.members().issue(member, Token.Purpose.CONFIRM, address.value(), now);
    }

    /** Ends the member's links and other sessions. Only its links record a correction, so it gets a new one that nobody is sent. */
    public void revokeTokensKeepingCorrection(Member member, String keptSession) {
        EmailAddress address = addressOf(member);
        tx.members().removeTokensExcept(member, keptSession);
        if (isCorrection(member, address)) {
            issue(member, address);
        }
    }

    private static boolean isCorrection(Member member, EmailAddress address) {
        return !member.emailConfirmed() && !address.equals(member.email());
    }

    /**
     * Emails a new link to the address that the member has yet to confirm.
     *
     * @param waitsForAddress whether her bookings wait for that. Otherwise a request of hers waits for staff
     */
    public void send(Member member, boolean waitsForAddress) {
        send(member, addressOf(member), waitsForAddress);
    }

    /** Emails a new link to this address, and names the booking or the waitlist that waits for it. */
    public void send(Member member, EmailAddress address, boolean waitsForAddress) {
        Token token = issue(member, address);
        Studio studio = tx.resources().studio();
        NewMail email = address.equals(member.email())
                ? MemberMails.welcome(member, studio, token)
                : MemberMails.emailChange(member, address, studio, token);
        String waiting = Stream.concat(
                        waitsForAddress ? aboutHeldBookings(member) : Stream.empty(), aboutWaitlist(member).stream())
                .collect(Collectors.joining(" "));
        tx.outbox().add(waiting.isEmpty() ? email : withParagraph(email, waiting));
    }

    private Stream<String> aboutHeldBookings(Member member) {
        Texts texts = new Texts(member.locale());
        return tx.bookings().findAhead(member.id(), now).stream()
                .filter(new BookingFacts(tx)::isHeldForAddress)
                .map(held -> {
                    Resource resource = tx.resources().get(held.resourceId());
                    Times times = new Times(texts, resource.rules().zone());
                    return texts.get(
                            "remark.holding",
                            resource.name().in(member.locale()),
                            times.dayAndClock(held.slot().start()),
                            times.dayAndClock(requireNonNull(held.state().holdUntil())));
                });
    }

    private Optional<String> aboutWaitlist(Member member) {
        Texts texts = new Texts(member.locale());
        return tx.waitlistRequests()
                .find(member.id())
                .filter(request ->
                        !member.emailConfirmed() && request.slot().start().isAfter(now))
                .map(request -> {
                    Resource resource = tx.resources().get(request.resourceId());
                    return texts.get(
                            "remark.waitlist",
                            resource.name().in(member.locale()),
                            new Times(texts, resource.rules().zone())
                                    .dayAndClock(request.slot().start()));
                });
    }

    private static NewMail withParagraph(NewMail email, String paragraph) {
        MemberMails.Contents old = (MemberMails.Contents) email.contents();
        MailWords words = BookingEmails.withParagraph(old.words(), paragraph);
        return BookingEmails.withContents(
                email, new MemberMails.Contents(old.studio(), old.text(), words, old.page(), old.token()));
    }
}
