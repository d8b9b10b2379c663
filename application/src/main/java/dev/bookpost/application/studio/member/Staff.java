package dev.bookpost.application.studio.member;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository.Account;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.util.Optional;

/** Manages staff accounts from the command line. */
public record Staff(Transactions transactions, Passwords passwords) {

    /** If the address is already registered, that account gets the role and the password, and its sessions end. */
    public void add(EmailAddress email, Role role, String password) {
        new Faults().unless(Passwords.isAcceptable(password), "password", "fault.password")
                .unless(Member.parseAddress(email.value()).isPresent(), "email", "fault.email")
                .refuse();
        String hash = passwords.hash(password);
        transactions.run(tx -> grant(tx, email, role, hash));
    }

    static Member grant(Transaction tx, EmailAddress email, Role role, String hash) {
        Member created = Member.of(email, tx.resources().studio().zone());
        if (tx.members().add(created, hash)) { // or there is one already
            tx.members().setLanguageChosen(created, false);
        }
        Member found = tx.members().find(email).orElseThrow().member();
        Member member = AccountClaim.claimIfUnconfirmed(tx, found).withConfirmed(email).withRole(role);
        tx.members().save(member);
        tx.members().setPassword(member, hash);
        tx.members().removeTokensExcept(member);
        tx.apiTokens().removeOwnedBy(member.id());
        return member;
    }

    /** Makes somebody a plain member. Their bookings stay. */
    public void remove(EmailAddress email) {
        transactions.run(tx -> {
            Member member = tx.members().find(email).map(Account::member).orElseThrow(Refusal::notFound);
            tx.members().save(member.withRole(Role.MEMBER));
            tx.apiTokens().removeOwnedBy(member.id());
            tx.members().removeTokensExcept(member);
        });
    }

    public void changePassword(EmailAddress email, String password) {
        Role role = transactions.call(tx -> tx.members().find(email)).orElseThrow(Refusal::notFound).member().role();
        add(email, role, password);
    }

    /**
     * Adds the operator that the settings name, unless there is one with this address.
     *
     * @return false if that one has another password
     */
    public boolean addFirst(EmailAddress email, String password) {
        Optional<Account> known = transactions.call(tx -> tx.members().find(email));
        if (known.isEmpty() || known.get().member().role() != Role.OPERATOR) {
            add(email, Role.OPERATOR, password);
            return true;
        }
        return known.get().hasUsablePassword() && passwords.match(password, known.get().passwordHash());
    }
}
