package dev.bookpost.domain.studio.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.StudioRepositories;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The emailed links that confirm an address or reset a password. */
@NullMarked
public interface AccountLinkRepository {
    /** Implemented by the {@link StudioRepositories} of a store that has this repository. */
    interface Provider {
        AccountLinkRepository accountLinks();
    }

    /** A store that was written for an earlier release has none. */
    static Optional<AccountLinkRepository> of(Transaction tx) {
        return StudioRepositories.of(tx) instanceof Provider provider
                ? Optional.of(provider.accountLinks())
                : Optional.empty();
    }

    /** Revokes the member's links, apart from the one with this token. Sessions stay open. */
    void revokeAllExcept(Member member, String token);

    /** Revokes the member's confirmation links that were sent to this address. */
    void revokeConfirmations(Member member, EmailAddress address);
}
