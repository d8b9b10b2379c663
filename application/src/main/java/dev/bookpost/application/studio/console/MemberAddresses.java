package dev.bookpost.application.studio.console;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Connects members with the emails that went to an address they no longer have. An email refers to its member or to her booking, so no
 * list of earlier addresses is stored. The caller has checked that the visitor may read emails.
 */
@NullMarked
public record MemberAddresses(Transactions transactions) {

    /** Each member's whole history is read, so a search for a few letters includes no earlier addresses of the rest. */
    private static final int MOST_MEMBERS = 20;

    /** These are meant for an address that is not, or no longer, the member's. */
    private static final Set<String> ABOUT_ADDRESS = Set.of(MemberMails.EMAIL_CHANGE, MemberMails.EMAIL_CHANGED);

    /** Adds the earlier addresses of the members among a search's recipients. One that is now another member's is left out. */
    public List<String> withEarlier(List<String> recipients) {
        return transactions.call(tx -> {
            Set<String> ofMembers = tx.members().names(recipients).keySet();
            List<UUID> references = recipients.stream()
                    .filter(ofMembers::contains)
                    .limit(MOST_MEMBERS)
                    .flatMap(address -> tx.members().find(new EmailAddress(address)).stream())
                    .map(MemberRepository.Account::member)
                    .flatMap(member -> Stream.concat(Stream.of(member.id()), tx.bookings().idsOf(member).stream()))
                    .toList();
            Set<String> earlier = new TreeSet<>();
            tx.outbox().recipientsByKind(references).forEach((kind, addresses) -> {
                if (!BookingMails.isForStaff(kind)
                        && !kind.equals(MemberMails.EMAIL_CHANGE)) { // she can ask for any address
                    earlier.addAll(addresses);
                }
            });
            earlier.removeAll(tx.members().names(earlier).keySet());
            return Stream.concat(recipients.stream(), earlier.stream())
                    .distinct()
                    .toList();
        });
    }

    /** Returns the names of the members among the recipients, by address, also if that is an earlier one. */
    public Map<String, String> names(List<TrackedMail> emails) {
        return transactions.call(tx -> {
            Map<String, String> names = new HashMap<>(tx.members()
                    .names(emails.stream().map(TrackedMail::recipient).toList()));
            for (TrackedMail email : emails) {
                if (!names.containsKey(email.recipient())) {
                    memberOf(tx, email).ifPresent(member -> names.put(email.recipient(), member.name()));
                }
            }
            return names;
        });
    }

    /** Returns the current address of each email's member, by the email's id, if the email went to another. */
    public Map<UUID, String> corrected(List<TrackedMail> emails) {
        return transactions.call(tx -> {
            Map<UUID, String> addresses = new HashMap<>();
            emails.stream()
                    .filter(email -> !ABOUT_ADDRESS.contains(email.kind()))
                    .forEach(email -> memberOf(tx, email)
                            .filter(Member::hasEmail)
                            .map(Member::emailText)
                            .filter(address -> !address.equals(email.recipient()))
                            .ifPresent(address -> addresses.put(email.id(), address)));
            return addresses;
        });
    }

    /** Returns nothing for an application's email, one to staff, and one that was erased. */
    private static Optional<Member> memberOf(Transaction tx, TrackedMail email) {
        if (email.referenceText() != null
                || BookingMails.isForStaff(email.kind())
                || email.recipient().isEmpty()) {
            return Optional.empty();
        }
        return tx.members()
                .findUnlessErased(tx.bookings()
                        .find(email.reference())
                        .map(Booking::memberId)
                        .orElse(email.reference()));
    }
}
