package dev.bookpost.application.studio.memberdirectory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.member.OldAddressNotice;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Created;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberRepository;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The members as staff manage them.
 *
 * <p>Member search ignores case, accents, hyphens, name order and phone formatting, and "Mueller" finds "Müller", as "Weiss" finds "Weiß".
 */
@NullMarked
public record MemberDirectory(Transactions transactions, Reminders reminders, Clock clock) {
    public List<Member> byName(Member reader, String query, int offset, int limit) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.directory().byName(query, offset, limit));
    }
    /**
     * Adds a member without emailing them. The address may be blank; the same key and profile then return the same
     * member, so a double click adds one.
     */
    public Created<Member> add(Member actor, String email, Profile profile, String key) {
        Access.toRunDesk(actor);
        profile.check().unless(profile.name() != null, "name", "fault.name").refuse();
        EmailAddress address = address(email, UUID.nameUUIDFromBytes((key + profile).getBytes(UTF_8)));
        return transactions.call(tx -> {
            Member member = profile.applyTo(
                    Member.of(address, tx.resources().studio().zone()).withLocale(actor.locale()));
            boolean exists = !tx.members().add(member, null);
            if (exists && member.hasEmail()) {
                throw new Refusal(Code.EMAIL_TAKEN);
            }
            return new Created<>(tx.members().find(address).orElseThrow().member(), exists);
        });
    }
    /** Edits a member. A null address stays as it is, and a blank one is removed. */
    public Member edit(Member actor, UUID id, @Nullable String email, Profile profile) {
        return edit(actor, id, email, profile, present -> {});
    }

    /** Edits a member, unless the check refuses. It is given the member under her lock. */
    public Member edit(Member actor, UUID id, @Nullable String email, Profile profile, Consumer<Member> check) {
        Access.toRunDesk(actor);
        profile.check().refuse();
        return transactions.call(tx -> {
            Member before = lock(tx, actor, id);
            check.accept(before);
            Member member = profile.applyTo(before);
            Member readdressed = email == null ? member : member.withUnconfirmed(address(email, id));
            if (!readdressed.emailText().equals(before.emailText())) {
                member = readdressed;
                retireAddress(tx, before, member);
            }
            if (!tx.members().save(member)) {
                throw new Refusal(Code.EMAIL_TAKEN);
            }
            if (!member.equals(before)) {
                reminders.remindAgain(tx, null, id);
            }
            return member;
        });
    }
    /** The old address may be a stranger's, so its links stop working. It is told only if it was confirmed. */
    public static void retireAddress(Transaction tx, Member before, Member after) {
        if (ownsAddress(tx, before)) {
            throw new Refusal(Code.FORBIDDEN, Map.of("email", "fault.email.owned"), List.of());
        }
        tx.members().removeTokensExcept(before);
        // The caller rewrites the queued reminders, which gives them new links.
        tx.accountLinks().revokeUnsubscribeLinks(before);
        tx.outbox().withdraw(MemberMails.WELCOME, before.id());
        tx.outbox().withdraw(MemberMails.PASSWORD_RESET, before.id());
        List<UUID> references = Stream.concat(Stream.of(before.id()), tx.bookings().idsOf(before).stream())
                .toList();
        if (after.hasEmail()) {
            tx.outbox().redirect(references, before.email(), after.email());
        } else {
            tx.outbox().about(references).stream()
                    .filter(mail -> mail.finishedAt() == null && !BookingMails.isForStaff(mail.kind()))
                    .filter(mail -> !mail.kind().equals(MemberMails.EMAIL_CHANGE)) // to an earlier address
                    .forEach(mail -> tx.outbox().withdraw(mail.kind(), mail.reference()));
        }
        if (before.emailConfirmed()) {
            OldAddressNotice.send(tx, before);
        }
    }
    /** Whether only the member can change their address. Otherwise staff could take over the account. */
    public boolean ownsAddress(Member member) {
        return transactions.call(tx -> ownsAddress(tx, member));
    }

    private static boolean ownsAddress(Transaction tx, Member member) {
        return member.role() != Role.MEMBER || hasPasswordHash(tx, member);
    }

    private static boolean hasPasswordHash(Transaction tx, Member member) {
        return tx.members()
                .find(member.email())
                .map(MemberRepository.Account::passwordHash)
                .isPresent();
    }

    static boolean canSignIn(Transaction tx, Member member) {
        return tx.members()
                .find(member.email())
                .filter(MemberRepository.Account::hasUsablePassword)
                .isPresent();
    }

    /** Whether the member has an address and has yet to choose a password. */
    public boolean canInvite(Member member) {
        return transactions.call(tx -> canInvite(tx, member));
    }

    private static boolean canInvite(Transaction tx, Member member) {
        return member.hasEmail() && !canSignIn(tx, member);
    }

    /** Emails a link with which a member chooses their first password. */
    public void invite(Member actor, UUID id) {
        Access.toRunDesk(actor);
        transactions.run(tx -> {
            Member member = lock(tx, actor, id);
            if (!canInvite(tx, member)) {
                throw new Refusal(Code.WRONG_STATE);
            }
            sendInvitation(tx, member, tx.resources().studio(), clock.instant());
        });
    }

    static void sendInvitation(Transaction tx, Member member, Studio studio, Instant now) {
        if (member.emailConfirmed()) { // a confirmation link would not ask for a password
            Token reset = tx.members().issue(member, Token.Purpose.RESET, null, now);
            tx.outbox().add(MemberMails.firstPassword(member, studio, reset));
            return;
        }
        Token token =
                tx.members().issue(member, Token.Purpose.CONFIRM, member.email().value(), now);
        tx.outbox().add(MemberMails.invitation(member, studio, token));
    }

    private static Member lock(Transaction tx, Member actor, UUID id) {
        Member member = tx.members().lockExisting(id);
        if (member.role() != Role.MEMBER) {
            Access.toChange(actor);
        }
        return member;
    }

    private static EmailAddress address(String typed, UUID placeholder) {
        return typed.isBlank()
                ? Member.noEmail(placeholder)
                : Member.parseAddress(typed).orElseThrow(() -> new Refusal(Map.of("email", "fault.email")));
    }
}
