package dev.bookpost.application.studio.memberdirectory;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.member.AccountClaim;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository.Account;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Adds and edits members whose address the front desk, or a site with its own login, has verified. */
@NullMarked
public record VerifiedMembers(Transactions transactions, Approvals approvals) {

    /** Adds a member whose address the caller has verified. She gets no invitation. */
    public Member add(Member actor, String email, Profile profile) {
        Access.toRunDesk(actor);
        Optional<EmailAddress> address = Member.parseAddress(email);
        profile.check()
                .unless(profile.name() != null, "name", "fault.name")
                .unless(address.isPresent(), "email", "fault.email")
                .refuse();
        return transactions.call(tx -> {
            Member member = profile.applyTo(Member.of(
                                    address.orElseThrow(),
                                    tx.resources().studio().zone())
                            .withLocale(actor.locale()))
                    .withConfirmed(address.orElseThrow());
            if (!tx.members().add(member, null)) {
                throw new Refusal(Code.EMAIL_TAKEN);
            }
            return member;
        });
    }

    /** Edits a member and confirms her address. A null address means the one that she has. */
    public Member edit(Member actor, UUID id, @Nullable String email, Profile profile) {
        Access.toRunDesk(actor);
        profile.check().refuse();
        return transactions.call(tx -> {
            Member before = lock(tx, id, email);
            if (before.role() != Role.MEMBER) {
                throw Refusal.because(Code.FORBIDDEN, "fault.confirmed.staff");
            }
            EmailAddress address = Member.parseAddress(email == null ? before.emailText() : email)
                    .orElseThrow(() -> new Refusal(Map.of("email", "fault.email")));
            Member member =
                    profile.applyTo(AccountClaim.claimIfUnconfirmed(tx, before)).withConfirmed(address);
            if (!address.equals(before.email())) {
                MemberDirectory.retireAddress(tx, before, member);
            }
            if (!tx.members().save(member)) {
                throw new Refusal(Code.EMAIL_TAKEN);
            }
            if (!before.emailConfirmed()) {
                revokeAccess(tx, member);
                withdrawLinkEmails(tx, before);
            }
            approvals.afterConfirmation(tx, before, member);
            if (!member.equals(before)) {
                approvals.reminders().remindAgain(tx, null, id);
            }
            return member;
        });
    }

    /** A site may confirm at every sign-in. Only a newly confirmed address can affect a booking, and so has to lock her classes. */
    private Member lock(Transaction tx, UUID id, @Nullable String email) {
        Member member = tx.members().findUnlessErased(id).orElseThrow(Refusal::notFound);
        if (Member.parseAddress(email == null ? member.emailText() : email)
                .filter(member::hasConfirmed)
                .isEmpty()) {
            approvals.lifecycle().lockMemberKeepingSeats(tx, id);
        }
        return tx.members().lockExisting(id);
    }

    /** Revokes the existing access, because a stranger may have signed up with this address. */
    private static void revokeAccess(Transaction tx, Member member) {
        tx.members().removeTokensExcept(member); // A pending correction ends with its links.
        tx.waitlistRequests().remove(member.id());
        if (tx.members().find(member.email()).map(Account::passwordHash).isPresent()) {
            tx.members().revokePassword(member);
            // Without a password there is no correction, and this kind is a notice to an earlier address, which must
            // stay.
            tx.outbox().withdraw(MemberMails.EMAIL_CHANGE, member.id());
        }
    }

    private void withdrawLinkEmails(Transaction tx, Member unconfirmed) {
        tx.outbox().withdraw(MemberMails.WELCOME, unconfirmed.id());
        tx.outbox().withdraw(MemberMails.PASSWORD_RESET, unconfirmed.id());
        if (approvals.waitsForAddress(unconfirmed)) {
            tx.outbox().about(tx.bookings().idsOf(unconfirmed)).stream()
                    .filter(email -> email.kind().equals(BookingMails.RECEIVED))
                    .flatMap(email -> tx.bookings().find(email.reference()).stream())
                    .filter(booking -> !new BookingFacts(tx).isVouchedFor(booking))
                    .forEach(held -> tx.outbox().withdraw(BookingMails.RECEIVED, held.id()));
        }
    }
}
