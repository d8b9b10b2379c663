package dev.bookpost.domain.studio.member;

import dev.bookpost.domain.outbox.EmailAddress;
import org.jspecify.annotations.NullMarked;

/** The emailed links that confirm an address, reset a password or turn off reminders. */
@NullMarked
public interface AccountLinkRepository {

    /** Revokes the member's confirmation and reset links, apart from the one with this token. Sessions stay open. */
    void revokeAllExcept(Member member, String token);

    /** Revokes the member's confirmation links that were sent to this address. */
    void revokeConfirmations(Member member, EmailAddress address);

    /** Revokes the unsubscribe links of all the member's reminders, including queued ones. */
    void revokeUnsubscribeLinks(Member member);

    /** Records that the owner of the address has taken the account over from the person who signed up. */
    void markClaimed(Member member);

    boolean isClaimed(Member member);
}
