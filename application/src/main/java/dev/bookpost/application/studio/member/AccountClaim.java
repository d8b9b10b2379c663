package dev.bookpost.application.studio.member;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.member.Member;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The owner of an address takes over an unconfirmed account, which a stranger may have opened. The caller holds the member's lock, and
 * ends the password and the sessions.
 */
@NullMarked
public final class AccountClaim {

    private AccountClaim() {}

    /**
     * Makes {@code Access.refuseIfRevoked} refuse the stranger's requests, and returns the member to save, without his time zone and his
     * choice of reminders. An account that is confirmed, or that staff added, is returned as it is.
     */
    public static Member claimIfUnconfirmed(Transaction tx, Member member) {
        if (member.emailConfirmed()
                || tx.members().withPassword(List.of(member)).isEmpty()) {
            return member;
        }
        tx.accountLinks().markClaimed(member);
        return new Member(
                member.id(),
                member.email(),
                false,
                member.name(),
                member.phone(),
                member.locale(),
                tx.resources().studio().zone(),
                member.role(),
                true);
    }
}
