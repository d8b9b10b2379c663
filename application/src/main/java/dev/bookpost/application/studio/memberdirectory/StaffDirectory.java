package dev.bookpost.application.studio.memberdirectory;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** Lets operators grant and remove staff roles. */
@NullMarked
public record StaffDirectory(Transactions transactions, Clock clock) {
    public List<Member> list(Member operator) {
        Access.toChange(operator);
        return transactions.call(tx -> tx.directory().staff());
    }
    /** Gives the account with this address a role. Someone new gets an account and an invitation. */
    public Member assign(Member operator, String email, String name, String roleName) {
        return assign(operator, email, name, roleName, (_, _) -> {});
    }

    /** Before a role changes, the check is given that member and all staff, whose roles nobody else changes meanwhile. It can refuse. */
    public Member assign(
            Member operator, String email, String name, String roleName, BiConsumer<Member, List<Member>> check) {
        Access.toChange(operator);
        Profile profile = new Profile(
                name.isBlank() ? null : name, null, operator.locale().toLanguageTag(), null, null);
        Faults faults = profile.check();
        Optional<EmailAddress> address = Member.parseAddress(email);
        Role role =
                faults.read("role", roleName.toUpperCase(Locale.ROOT), Role.MEMBER, "fault.unreadable", Role::valueOf);
        faults.unless(address.isPresent(), "email", "fault.email").refuse();
        return transactions.call(tx -> {
            Studio studio = tx.resources().lockStudio(); // otherwise two operators could demote each other
            if (role != Role.MEMBER) {
                tx.members().add(profile.applyTo(Member.of(address.orElseThrow(), studio.zone())), null);
            }
            Member before = tx.members()
                    .find(address.orElseThrow())
                    .flatMap(account -> tx.members().lock(account.member().id()))
                    .filter(found -> found.email().equals(address.orElseThrow()))
                    .orElseThrow(Refusal::notFound);
            if (role != before.role()) {
                check.accept(before, tx.directory().staff());
            }
            Member member = before.withRole(role);
            tx.members().save(member);
            if (role != before.role()) {
                tx.apiTokens().removeOwnedBy(member.id());
            }
            if (before.role() == Role.OPERATOR
                    && role != Role.OPERATOR
                    && tx.members().operators().stream().noneMatch(Member::emailConfirmed)) {
                throw Refusal.because(Code.WRONG_STATE, "fault.operator.needed");
            }
            if (role != Role.MEMBER && !member.emailConfirmed()) {
                // A stranger may have registered this address. Only the owner of the mailbox may get the role.
                tx.members().revokePassword(member);
                tx.members().removeTokensExcept(member);
            }
            if (role != Role.MEMBER && !MemberDirectory.canSignIn(tx, member)) {
                MemberDirectory.sendInvitation(tx, member, studio, clock.instant());
            }
            return member;
        });
    }
}
