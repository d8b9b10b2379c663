package dev.bookpost.domain.studio.internal;

import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.EmailAddress;
import org.jspecify.annotations.NullMarked;

/** The emailed links that confirm an address or reset a password. */
@NullMarked
public interface AccountLinkRepository {

    /** Revokes the member's links, apart from the one with this token. Sessions stay open. */
    void revokeAllExcept(Member member, String token);

    /** Revokes the member's confirmation links that were sent to this address. */
    void revokeConfirmations(Member member, EmailAddress address);
}
