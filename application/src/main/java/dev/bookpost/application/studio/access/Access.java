package dev.bookpost.application.studio.access;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.util.UUID;

/** Who may do what. Use cases ask here, so it does not matter which page or call leads to them. */
public final class Access {

    private Access() {}

    /** Members book for themselves, operators for everybody; viewers change nothing. */
    public static void toBook(Member actor, UUID memberId) {
        if (actor.role() == Role.VIEWER || actor.role() == Role.MEMBER && !actor.id().equals(memberId)) {
            throw new Refusal(Code.FORBIDDEN);
        }
    }

    /** To what belongs to the whole studio. */
    public static void toRead(Member actor) {
        if (actor.role() == Role.MEMBER) {
            throw new Refusal(Code.FORBIDDEN);
        }
    }

    /** To what belongs to the whole studio. */
    public static void toChange(Member actor) {
        if (actor.role() != Role.OPERATOR) {
            throw new Refusal(Code.FORBIDDEN);
        }
    }

    /** To members and their bookings, which the front desk can change too. */
    public static void toRunDesk(Member actor) {
        if (!actor.role().runsDesk()) {
            throw new Refusal(Code.FORBIDDEN);
        }
    }

    /**
     * Refuses a request whose caller lost the account after being authenticated. For example, a stranger signs up with Una's
     * address, and her site confirms it while his request is in flight. Call it under the member's lock.
     *
     * @param caller the account as it was when the request was authenticated
     */
    public static void refuseIfRevoked(Transaction tx, Member caller) {
        if (caller.emailConfirmed()) {
            return;
        }
        boolean revoked = tx.accountLinks().isClaimed(caller)
                || tx.members().find(caller.email())
                        .filter(account -> account.passwordHash() != null && !account.hasUsablePassword())
                        .isPresent();
        if (revoked) {
            throw new Refusal(Code.UNAUTHENTICATED);
        }
    }

    /** Members can read their own records, and staff can read everyone's. */
    public static void toReadAbout(Member actor, UUID memberId) {
        if (!actor.id().equals(memberId)) {
            toRead(actor);
        }
    }
}
