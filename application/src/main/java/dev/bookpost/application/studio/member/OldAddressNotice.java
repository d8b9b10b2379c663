package dev.bookpost.application.studio.member;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Tells a member's previous address that it has been replaced. */
@NullMarked
public final class OldAddressNotice {
    private OldAddressNotice() {}

    /** Queues nothing for a suppressed address. The notice would be skipped, and become a loss that nobody can repair. */
    public static void send(Transaction tx, Member before) {
        List<String> address = List.of(before.email().value());
        if (tx.emails().suppressions().among(address).isEmpty()) {
            tx.outbox().add(MemberMails.emailChanged(before, tx.resources().studio()));
        }
    }
}
