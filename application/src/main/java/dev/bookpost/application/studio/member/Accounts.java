package dev.bookpost.application.studio.member;

import dev.bookpost.application.outbox.operations.RemovalLog;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.emails.ConfirmationLinks;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberFilter;
import dev.bookpost.domain.studio.member.MemberRepository.Account;
import dev.bookpost.domain.studio.member.MemberRepository.Login;
import dev.bookpost.domain.studio.member.MemberRepository.Proof;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token.Purpose;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What members change about themselves, and operators about members. */
public record Accounts(
        Transactions transactions, Reminders reminders, Passwords passwords, Clock clock, BookingLifecycle lifecycle,
        Predicate<Member> waitsForAddress) {

    private static final Duration UNCONFIRMED_FOR = Duration.ofDays(30);
    private static final int MOST_AT_ONCE = 500;
    private static final int MAX_EMAILS = 5_000;

    /** Uses a lifecycle whose only listener is the reminders. */
    public Accounts(Transactions transactions, Reminders reminders, Passwords passwords, Clock clock) {
        this(transactions, reminders, passwords, clock, new BookingLifecycle(List.of(reminders), clock), member -> false);
    }

    public Member change(Member member, Profile profile) {
        return change(member, profile, present -> {});
    }

    /** @param check is given the member under her lock, and can refuse the change */
    public Member change(Member member, Profile profile, Consumer<Member> check) {
        profile.check().refuse();
        return transactions.call(tx -> {
            Member present = lockCaller(tx, member);
            check.accept(present);
            return saveProfile(tx, present, profile);
        });
    }

    private Member saveProfile(Transaction tx, Member locked, Profile profile) {
        Member changed = profile.applyTo(locked);
        tx.members().save(changed);
        if (!changed.equals(locked)) { // reminders greet by name, in a language and a time zone
            reminders.remindAgain(tx, null, changed.id());
        }
        return changed;
    }

    private static Member lockCaller(Transaction tx, Member caller) {
        Member current = tx.members().lockExisting(caller.id());
        Access.refuseIfRevoked(tx, caller);
        return current;
    }

    /** Gives this language to an account that was created without one. Any other account keeps its own. */
    public Member adoptLanguage(Member member, Locale language) {
        boolean wasUnchosen = transactions.call(tx -> tx.members().setLanguageChosen(member, true));
        return wasUnchosen && member.locale().equals(Locale.ENGLISH) // another language was set through the API
                ? change(member, new Profile(null, null, language.toLanguageTag(), null, null))
                : member;
    }

    /** Turns off reminders for the member with this address, if there is one, after they reported spam. */
    public void stopReminders(EmailAddress address) {
        transactions.call(tx -> tx.members().find(address))
                .ifPresent(account -> turnOffReminders(account.member()));
    }

    /** @param token of any reminder */
    public void unsubscribe(String token) {
        Proof proof = transactions.call(tx -> tx.members().findProof(Purpose.UNSUBSCRIBE, token, clock.instant()))
                .orElseThrow(() -> new Refusal(Map.of("token", "fault.token")));
        turnOffReminders(proof.member());
    }

    private void turnOffReminders(Member member) {
        Profile withoutReminders = new Profile(null, null, null, null, false);
        transactions.run(tx -> saveProfile(tx, tx.members().lockExisting(member.id()), withoutReminders));
    }

    /** Takes effect when the new address is confirmed. A member who enters her own unconfirmed address gets a new link. */
    public void changeEmail(Member member, String email, String password) {
        EmailAddress wanted = Member.parseAddress(email).orElseThrow(() -> new Refusal(Map.of("email", "fault.email")));
        PasswordCheck proof = prove(member, password);
        transactions.run(tx -> {
            Member current = lockProven(tx, member, proof);
            boolean isOwn = wanted.equals(current.email());
            new Faults().unless(!isOwn || !current.emailConfirmed(), "email", "fault.email.own").refuse();
            if (!isOwn && tx.members().find(wanted).isPresent()) {
                throw new Refusal(Code.EMAIL_TAKEN);
            }
            tx.members().revokeEmailChanges(current);
            new ConfirmationLinks(tx, clock.instant()).send(current, wanted, waitsForAddress.test(current));
        });
    }

    /** @param session the only one that stays */
    public void changePassword(Member member, String session, String password, String newPassword) {
        new Faults().unless(Passwords.isAcceptable(newPassword), "newPassword", "fault.password").refuse();
        PasswordCheck proof = prove(member, password);
        String hash = passwords.hash(newPassword);
        transactions.run(tx -> {
            Member current = lockProven(tx, member, proof);
            tx.members().setPassword(current, hash);
            new ConfirmationLinks(tx, clock.instant()).revokeTokensKeepingCorrection(current, session);
        });
    }

    /** @param session the one from which the member asks */
    public List<Login> logins(Member member, String session) {
        return transactions.call(tx -> tx.members().logins(member, session));
    }

    /** @param session the only one that stays */
    public void signOutElsewhere(Member member, String session) {
        transactions.run(tx -> {
            lockCaller(tx, member);
            tx.members().removeSessionsExcept(member, session);
        });
    }

    /** Returns the member's latest 5,000 emails, oldest first. */
    public List<TrackedMail> mails(Member member) {
        return mails(member, new Page.Request(null, MAX_EMAILS)).items();
    }

    /** Returns the member's latest emails, oldest first. The next page has the ones before them. */
    public Page<TrackedMail> mails(Member member, Page.Request request) {
        return transactions.call(tx -> EmailHistory.read(tx, references(tx, member), request));
    }

    /** Returns the latest emails to the member's current address that were sent or failed, newest first. */
    public List<TrackedMail> latestMails(Member member) {
        Set<MailState> decided = Set.of(MailState.SENT, MailState.DEAD, MailState.DISCARDED);
        EmailQuery toMember = EmailQuery.ANY.in(decided).to(List.of(member.email().value()));
        return transactions.call(tx -> tx.emails().search(toMember, new Page.Request(null, 20))).items();
    }

    /** What mails to or about this member refer to. */
    private static List<UUID> references(Transaction tx, Member member) {
        return Stream.concat(Stream.of(member.id()), tx.bookings().idsOf(member).stream()).toList();
    }

    public void erase(Member member, String password) {
        PasswordCheck proof = prove(member, password);
        transactions.run(tx -> {
            lockStudioAndRefuseIfLastOperator(tx, member.id());
            BookingLocks locks = lifecycle.lockMember(tx, member.id());
            erase(locks, lockProven(tx, member, proof).id(), false);
        });
        RemovalLog.erasedMember(member.id());
    }

    /** A session may have been left open on a shared computer. */
    private PasswordCheck prove(Member member, String password) {
        Account account = transactions.call(tx -> tx.members().find(member.email())).orElseThrow(Refusal::notFound);
        boolean right = account.hasUsablePassword() && passwords.match(password, account.passwordHash());
        new Faults().unless(right, "password", "fault.password.wrong").refuse();
        return new PasswordCheck(Optional.of(account.passwordHash()));
    }

    /** Locks the member. The owner of the address may have claimed the account while the password was being checked. */
    private static Member lockProven(Transaction tx, Member member, PasswordCheck proof) {
        Member current = lockCaller(tx, member);
        new Faults().unless(proof.stillMatches(tx, current), "password", "fault.password.wrong").refuse();
        return current;
    }

    /** Staff can read any member. A member gets "not found" for anyone else. */
    public Member get(Member reader, UUID id) {
        if (reader.role() == Role.MEMBER && !reader.id().equals(id)) {
            throw Refusal.notFound();
        }
        return transactions.call(tx -> tx.members().findUnlessErased(id)).orElseThrow(Refusal::notFound);
    }

    /** @param query a whole address finds its owner only; null: all members */
    public Page<Member> search(Member actor, String query, Page.Request request) {
        Access.toRead(actor);
        return transactions.call(tx -> new MemberFilter(query, null).find(tx.members(), request));
    }

    public void erase(Member actor, UUID id) {
        Access.toChange(actor);
        transactions.run(tx -> {
            // Logged first, so that erasing the operator's own account reaches this entry.
            tx.emails().log(actor.email().value(), LoggedAction.ERASED);
            lockStudioAndRefuseIfLastOperator(tx, id);
            erase(lifecycle.lockMember(tx, id), id, true);
        });
        RemovalLog.erasedMember(id);
    }

    private static void lockStudioAndRefuseIfLastOperator(Transaction tx, UUID id) {
        tx.resources().lockStudio(); // otherwise the last two operators could erase each other
        if (tx.members().operators().stream().map(Member::id).toList().equals(List.of(id))) {
            throw Refusal.because(Code.WRONG_STATE, "fault.operator.last");
        }
    }

    /** Keeps what the welcome mail promises to people who did not sign up themselves. */
    public void forget() {
        Instant now = clock.instant();
        transactions.run(tx -> tx.members().removeExpiredTokens(now));
        transactions.run(tx -> tx.waitlistRequests().removePast(now));
        int erased = 0;
        while (erased < MOST_AT_ONCE && forgetOne(now)) {
            erased++;
        }
    }

    /** One to a transaction, because each erasure reads the whole email history. */
    private boolean forgetOne(Instant now) {
        List<Member> forgotten = transactions.call(tx -> {
            List<Member> locked = tx.members().lockForgotten(now.minus(UNCONFIRMED_FOR), 1);
            locked.forEach(member -> erase(lifecycle.lockMember(tx, member.id()), member.id(), false));
            return locked;
        });
        forgotten.forEach(member -> RemovalLog.erasedMember(member.id()));
        return !forgotten.isEmpty();
    }

    /** Cancels what is ahead without a mail, and leaves no name and no address behind. */
    private void erase(BookingLocks locks, UUID id, boolean byOperator) {
        Transaction tx = locks.tx();
        Member member = locks.member(id);
        lifecycle.erase(locks, member);
        EmailErasure.erase(tx, member, references(tx, member), byOperator);
        tx.apiTokens().removeOwnedBy(member.id());
        tx.members().erase(member);
    }
}
