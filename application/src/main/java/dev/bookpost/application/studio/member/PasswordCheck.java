package dev.bookpost.application.studio.member;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository.Account;
import dev.bookpost.domain.studio.member.Passwords;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks a typed password in two steps, so that no lock is held during the slow comparison.
 *
 * @param matchedHash the stored hash, if the password matched it
 */
@NullMarked
record PasswordCheck(Optional<String> matchedHash) {
    /** Compares the password with the member's. Call it outside a transaction. */
    static PasswordCheck of(Member member, @Nullable String typed, Transactions transactions, Passwords passwords) {
        return new PasswordCheck(
                typed == null
                        ? Optional.empty()
                        : transactions.call(tx -> storedHash(tx, member)).filter(hash -> passwords.match(typed, hash)));
    }

    /** Whether the password matched and has not changed since. Call it under the member's lock. */
    boolean stillMatches(Transaction tx, Member member) {
        return matchedHash.isPresent() && matchedHash.equals(storedHash(tx, member));
    }

    private static Optional<String> storedHash(Transaction tx, Member member) {
        return tx.members()
                .find(member.email())
                .filter(Account::hasUsablePassword)
                .map(Account::passwordHash);
    }
}
