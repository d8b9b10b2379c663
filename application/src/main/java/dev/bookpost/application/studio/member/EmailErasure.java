package dev.bookpost.application.studio.member;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Erases a member from the outbox. Anybody can type somebody else's address into an account, so emails that are not
 * about the account are erased only if the address is confirmed, belongs to staff, or is erased by an operator.
 *
 * <p>If there are no other emails, the address is always erased.
 */
@NullMarked
final class EmailErasure {

    private EmailErasure() {}

    /** Takes the ids of the member and their bookings, and whether an operator is erasing the member. */
    static void erase(Transaction tx, Member member, List<UUID> references, boolean byOperator) {
        List<TrackedMail> accountEmails = tx.outbox().about(List.of(member.id()));
        List<EmailAddress> unproven = new ArrayList<>();
        for (EmailAddress address : addressesOf(tx, member, accountEmails)) {
            boolean wasInUse = address.equals(member.email()) || wasInUse(address, accountEmails);
            if (member.hasConfirmed(address) || member.role() != Role.MEMBER || (byOperator && wasInUse)) {
                tx.emails().erase(address);
            } else {
                unproven.add(address);
            }
        }
        tx.outbox().erase(references);
        for (EmailAddress address : unproven) {
            EmailQuery toAddress = EmailQuery.ANY.to(List.of(address.value()));
            if (tx.emails().count(toAddress, 1) == 0) {
                tx.emails().erase(address);
            }
        }
    }

    /** Returns the current address, and those former or requested ones that no other member has now. */
    private static Set<EmailAddress> addressesOf(Transaction tx, Member member, List<TrackedMail> accountEmails) {
        Set<EmailAddress> addresses = new HashSet<>();
        accountEmails.forEach(email -> EmailAddress.parse(email.recipient()).ifPresent(addresses::add));
        addresses.removeIf(address -> tx.members().find(address).isPresent());
        addresses.add(member.email());
        return addresses;
    }

    /** An address that was only requested has had no other email than the link that would confirm it. */
    private static boolean wasInUse(EmailAddress address, List<TrackedMail> accountEmails) {
        return accountEmails.stream()
                .filter(email -> email.recipient().equals(address.value()))
                .anyMatch(email -> !email.kind().equals(MemberMails.EMAIL_CHANGE));
    }
}
