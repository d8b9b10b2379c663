package dev.bookpost.application.studio.member;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.emails.ConfirmationLinks;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository.Account;
import dev.bookpost.domain.studio.member.MemberRepository.Proof;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.member.Token.Purpose;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.time.Clock;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Signing up, in and out; confirming an address; a forgotten password. */
public record Members(Transactions transactions, Approvals approvals, Passwords passwords, Clock clock) {

    /** @param welcomeAt when the email that asks to confirm the address is due, or null for at once */
    public Member signUp(String email, String password, Profile profile, Instant welcomeAt) {
        Optional<EmailAddress> address = Member.parseAddress(email);
        faultsOf(profile, address)
                .unless(Passwords.isAcceptable(password), "password", "fault.password")
                .refuse();
        return add(address.orElseThrow(), profile, Locale.ENGLISH, passwords.hash(password), welcomeAt);
    }

    /** For people who book by telephone. A mail asks them to confirm their address and to choose a password. */
    public Member invite(Member operator, String email, Profile profile) {
        Access.toRunDesk(operator);
        Optional<EmailAddress> address = Member.parseAddress(email);
        faultsOf(profile, address).refuse();
        return add(address.orElseThrow(), profile, operator.locale(), null, null);
    }

    private static Faults faultsOf(Profile profile, Optional<EmailAddress> address) {
        return profile.check()
                .unless(profile.name() != null, "name", "fault.name")
                .unless(address.isPresent(), "email", "fault.email");
    }

    /** @param hash null: the member still has to choose a password */
    private Member add(EmailAddress address, Profile profile, Locale defaultLanguage, String hash, Instant welcomeAt) {
        return transactions.call(tx -> {
            Studio studio = tx.resources().studio();
            Member member = profile.applyTo(Member.of(address, studio.zone()).withLocale(defaultLanguage));
            if (!tx.members().add(member, hash)) {
                throw new Refusal(Code.EMAIL_TAKEN);
            }
            Token token = tx.members().issue(member, Purpose.CONFIRM, member.email().value(), clock.instant());
            tx.outbox().add(hash == null
                    ? MemberMails.invitation(member, studio, token)
                    : MemberMails.welcome(member, studio, token, welcomeAt));
            return member;
        });
    }

    /** Sends a new confirmation link, unless the address is already confirmed. */
    public void resendConfirmation(Member caller) {
        transactions.run(tx -> {
            Member member = tx.members().lock(caller.id()).orElseThrow(Refusal::notFound);
            if (!member.emailConfirmed()) {
                new ConfirmationLinks(tx, clock.instant()).send(member, approvals.waitsForAddress(member));
            }
        });
    }

    /** Does the same for someone who is not signed in. It does not tell whether anybody has this address. */
    public void resendConfirmation(String email) {
        EmailAddress address = Member.parseAddress(email).orElseThrow(() -> new Refusal(Map.of("email", "fault.email")));
        transactions.run(tx -> tx.members().find(address)
                .flatMap(account -> tx.members().lock(account.member().id()))
                .filter(member -> member.email().equals(address) && !member.emailConfirmed())
                .ifPresent(member -> new ConfirmationLinks(tx, clock.instant()).send(member, approvals.waitsForAddress(member))));
    }

    public record Session(Member member, Token token) {}

    public Session signIn(String email, String password, String program) {
        Optional<Account> account = EmailAddress.parse(email)
                .flatMap(address -> transactions.call(tx -> tx.members().find(address)))
                .filter(Account::hasUsablePassword);
        if (account.isEmpty()) {
            passwords.hash(password); // or the shorter time would tell that nobody has this address
            throw new Refusal(Code.UNAUTHENTICATED);
        }
        if (!passwords.match(password, account.get().passwordHash())) {
            throw new Refusal(Code.UNAUTHENTICATED);
        }
        return transactions.call(tx -> {
            tx.members().lock(account.get().member().id());
            if (!tx.members().find(account.get().member().email()).equals(account)) { // changed in the meantime
                throw new Refusal(Code.UNAUTHENTICATED);
            }
            Member member = account.get().member();
            return new Session(member, tx.members().issue(member, Purpose.SESSION, program, clock.instant()));
        });
    }

    /** @return empty if the session has ended or never was */
    public Optional<Member> findBySession(String session) {
        return transactions.call(tx -> tx.members().findProof(Purpose.SESSION, session, clock.instant()))
                .map(Proof::member);
    }

    public void signOut(String session) {
        transactions.run(tx -> tx.members().removeToken(session));
    }

    /** Whose link this is. */
    public Proof read(Purpose purpose, String token) {
        return transactions.call(tx -> read(tx, purpose, token));
    }

    /**
     * Confirms the address to which the token was mailed. If that is done without the session of the member, a stranger
     * may have signed up with somebody else's address: what they know must not open the account any longer.
     *
     * <p>Changing the address also requires the member's session or current password, because the link goes to a
     * stranger if the new address was mistyped.
     *
     * @param newPassword null: in that case a mail asks for one
     * @param currentPassword null if none was given
     */
    public void confirm(String token, String session, String newPassword, String currentPassword) {
        Proof link = read(Purpose.CONFIRM, token); // before the hash, which takes long
        PasswordCheck typed = PasswordCheck.of(
                link.member(), link.changesAddress() ? currentPassword : newPassword, transactions, passwords);
        String hash = newPassword == null ? null : hashOf(newPassword);
        transactions.run(tx -> {
            Proof proof = lock(tx, Purpose.CONFIRM, token);
            Member before = proof.member();
            if (before.hasConfirmed(proof.address())) {
                return; // the button was pressed twice
            }
            boolean knowsPassword = typed.stillMatches(tx, before);
            boolean byMember = knowsPassword || tx.members().findProof(Purpose.SESSION, session, clock.instant())
                    .filter(owner -> owner.member().id().equals(before.id()))
                    .isPresent();
            if (proof.changesAddress() && !byMember) {
                String fault = currentPassword == null ? "fault.password.current" : "fault.password.wrong";
                throw new Refusal(Map.of("currentPassword", fault));
            }
            Member member = (byMember ? before : AccountClaim.claimIfUnconfirmed(tx, before)).withConfirmed(proof.address());
            if (!tx.members().save(member)) {
                throw new Refusal(Code.EMAIL_TAKEN);
            }
            // The person who signed up knew the same password as the owner of the address, so the sessions are hers.
            boolean keepsSessions = knowsPassword && !before.emailConfirmed()
                    && (hash == null || !link.changesAddress() || newPassword.equals(currentPassword));
            if (keepsSessions) {
                tx.accountLinks().revokeAllExcept(member, token);
            } else {
                tx.members().removeTokensExcept(member, session, token);
            }
            if (!keepsSessions && hash != null) {
                tx.members().setPassword(member, hash);
            }
            if (hash == null && !byMember) {
                tx.members().revokePassword(member);
                askForPassword(tx, member, null);
            }
            updateBookings(tx, before, member);
            if (!before.email().equals(member.email())) {
                tx.outbox().redirect(tx.bookings().idsOf(member), before.email(), member.email());
                OldAddressNotice.send(tx, before);
            }
        });
    }

    /** Reads the link again under the member's lock, because it may have been used or revoked in the meantime. */
    private Proof lock(Transaction tx, Purpose purpose, String token) {
        approvals.lifecycle().lockMemberKeepingSeats(tx, read(tx, purpose, token).member().id());
        return read(tx, purpose, token);
    }

    private void updateBookings(Transaction tx, Member before, Member confirmed) {
        approvals.afterConfirmation(tx, before, confirmed);
        if (!confirmed.zone().equals(before.zone()) || confirmed.reminders() != before.reminders()) {
            approvals.reminders().remindAgain(tx, null, confirmed.id());
        }
    }

    /** Whether the studio added this address and its owner has not chosen a password yet. */
    public boolean hasNoPassword(String email) {
        return Member.parseAddress(email)
                .flatMap(address -> transactions.call(tx -> tx.members().find(address)))
                .filter(account -> !account.hasUsablePassword())
                .isPresent();
    }

    /**
     * Emails a link with which someone whom the studio added chooses their first password. Does nothing for anyone else.
     *
     * @param returnPath the page that they came from
     */
    public void offerFirstPassword(String email, String returnPath) {
        Member.parseAddress(email).ifPresent(address -> transactions.run(tx -> tx.members().find(address)
                .filter(account -> !account.hasUsablePassword())
                .flatMap(account -> tx.members().lock(account.member().id()))
                .filter(member -> member.email().equals(address))
                .ifPresent(member -> {
                    Token token = tx.members().issue(member, Purpose.RESET, returnPath, clock.instant());
                    tx.outbox().add(MemberMails.firstPassword(member, tx.resources().studio(), token));
                })));
    }

    /** Returns the page to continue on, if this password link was issued with one. */
    public Optional<String> returnPath(String token) {
        return transactions.call(tx -> tx.members().returnPath(token));
    }

    /**
     * Does not tell whether anybody has this address.
     *
     * @param returnPath the page to continue on after the reset, or null
     */
    public void forgotPassword(String email, String returnPath) {
        EmailAddress address = EmailAddress.parse(email)
                .orElseThrow(() -> new Refusal(Map.of("email", "fault.email")));
        transactions.run(tx -> tx.members().find(address)
                .flatMap(account -> tx.members().lock(account.member().id()))
                .filter(member -> member.hasEmail() && member.email().equals(address))
                .ifPresent(member -> askForPassword(tx, member, returnPath)));
    }

    /** Also confirms the address, for only its owner can have read the token. */
    public void resetPassword(String token, String newPassword) {
        read(Purpose.RESET, token); // before the hash, which takes long
        String hash = hashOf(newPassword);
        transactions.run(tx -> {
            Member before = lock(tx, Purpose.RESET, token).member();
            Member member = AccountClaim.claimIfUnconfirmed(tx, before).withConfirmed(before.email());
            tx.members().save(member);
            tx.members().setPassword(member, hash);
            tx.members().removeTokensExcept(member);
            tx.apiTokens().removeOwnedBy(member.id());
            updateBookings(tx, before, member);
        });
    }

    private String hashOf(String newPassword) {
        new Faults().unless(Passwords.isAcceptable(newPassword), "password", "fault.password").refuse();
        return passwords.hash(newPassword);
    }

    /** @throws Refusal if the link of the mail is too old, or was used */
    private Proof read(Transaction tx, Purpose purpose, String token) {
        return tx.members().findProof(purpose, token, clock.instant())
                .orElseThrow(() -> new Refusal(Map.of("token", "fault.token")));
    }

    private void askForPassword(Transaction tx, Member member, String returnPath) {
        Token token = tx.members().issue(member, Purpose.RESET, returnPath, clock.instant());
        tx.outbox().add(MemberMails.passwordReset(member, tx.resources().studio(), token));
    }
}
