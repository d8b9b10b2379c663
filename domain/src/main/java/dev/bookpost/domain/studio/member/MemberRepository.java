package dev.bookpost.domain.studio.member;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Token.Purpose;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

public interface MemberRepository {

    /** @return false if the address belongs to a member already */
    boolean add(Member member, String passwordHash);

    /** @return false if the address belongs to another member by now */
    boolean save(Member member);

    /** @param passwordHash null: the member has to choose a new password */
    void setPassword(Member member, String passwordHash);

    /** Ends the member's password and calendar feeds. A password leaves an {@linkplain Account#unusableHash unusable hash}. */
    default void revokePassword(Member member) {
        setPassword(member, withPassword(List.of(member)).isEmpty() ? null : Account.unusableHash());
    }

    Member get(UUID id);

    /** Reads existing members together. */
    Map<UUID, Member> byId(Collection<UUID> ids);

    /**
     * Until the transaction ends nobody else changes this member.
     *
     * @return empty if the member has been erased
     */
    Optional<Member> lock(UUID id);

    /** Reads a member who has not been erased. It takes no lock. */
    Optional<Member> findUnlessErased(UUID id);

    /** Like {@link #lock}, but refuses with "not found" if the member has been erased. */
    default Member lockExisting(UUID id) {
        return lock(id).orElseThrow(Refusal::notFound);
    }

    /** @param passwordHash null: the member has not chosen a password yet */
    record Account(Member member, String passwordHash) {

        private static final String UNUSABLE = "!unusable:";

        /** Returns the text that every unusable hash starts with. */
        public static String unusablePrefix() {
            return UNUSABLE;
        }

        /** Returns a hash that no password matches. Unlike null, it still keeps staff from changing the address. */
        public static String unusableHash() {
            return UNUSABLE + Token.randomText();
        }

        /** Whether the member can sign in without first choosing a password. */
        public boolean hasUsablePassword() {
            return passwordHash != null && !passwordHash.startsWith(UNUSABLE);
        }
    }

    Optional<Account> find(EmailAddress email);

    /** @param query part of a name, an address or a telephone number; null: all members */
    Page<Member> search(String query, Page.Request request);

    /** Of those addresses that belong to members. */
    Map<String, String> names(Collection<String> addresses);

    /** Locks members who signed up before the given time, have not confirmed their address and have no booking. */
    List<Member> lockForgotten(Instant before, int limit);

    /** Keeps a row without name and address, for the bookings that refer to it. */
    void erase(Member member);

    /**
     * Members have a limited number of tokens for each purpose: the oldest make room.
     *
     * @param about the address that it confirms, the program that signs in with it, or the page to return to after
     *     choosing a password; null for none of these
     */
    Token issue(Member member, Purpose purpose, String about, Instant now);

    /** Issues the token of an unsubscribe link. A failure to store it may be thrown by a later call in the transaction. */
    Token issueUnsubscribe(Member member, Instant now);

    /**
     * Where a member is signed in.
     *
     * @param program as it calls itself
     */
    record Login(String program, Instant since, boolean here) {}

    /** @param session the one from which the member asks */
    List<Login> logins(Member member, String session);

    /** Links in mails still work. */
    void removeSessionsExcept(Member member, String session);

    /** @param address which the token confirms; null: none */
    record Proof(Member member, EmailAddress address) {

        /** Whether the link was sent to an address other than the account's. */
        public boolean changesAddress() {
            return address != null && !address.equals(member.email());
        }
    }

    /** @return empty if no such token was given out for this purpose, or if it has ended */
    Optional<Proof> findProof(Purpose purpose, String token, Instant now);

    void removeToken(String token);

    void removeExpiredTokens(Instant now);

    /** All but these, and those for unsubscribing, to which mails still refer. */
    void removeTokensExcept(Member member, String... kept);

    /** Revokes the links that would change the member's address. */
    void revokeEmailChanges(Member member);

    /** Lists the operators in a stable order. */
    List<Member> operators();

    /** Locks several members in a fixed order. Erased ones are left out. */
    List<Member> lockAll(Collection<UUID> ids);

    /** Returns the ids of those who have chosen a password. */
    Set<UUID> withPassword(Collection<Member> members);

    /** Issues a token that confirms the address to each of these new members, in the same order. */
    List<Token> issueFirstConfirmations(List<Member> members, Instant now);

    /** Returns the page that a password link leads to afterwards, if it was issued with one. */
    Optional<String> returnPath(String token);

    /** Returns the address that the member has asked to change to, if its link is valid. */
    Optional<EmailAddress> requestedAddress(Member member, Instant now);

    /** Records whether anyone has chosen the member's language. Returns whether that has changed. */
    boolean setLanguageChosen(Member member, boolean chosen);
}
