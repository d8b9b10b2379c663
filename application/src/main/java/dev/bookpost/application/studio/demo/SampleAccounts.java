package dev.bookpost.application.studio.demo;

import dev.bookpost.application.studio.member.Members;
import dev.bookpost.application.studio.member.Members.Session;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Signs in to the accounts that the demo made, for as long as nobody has changed their credentials. */
public final class SampleAccounts {
    private static final int MEMBERS = 60;
    private static final String PROGRAM = "Bookpost demo";

    /** The credentials that the demo generated and printed. */
    public record Owner(EmailAddress email, String password) {}

    private final Members members;
    private final @Nullable Owner owner;

    /** Takes no owner if the settings name the first operator. */
    public SampleAccounts(Members members, @Nullable Owner owner) {
        this.members = members;
        this.owner = owner;
    }

    /** Returns nothing unless the generated address and password still work. */
    public Optional<Session> signInOwner(Locale language) {
        try {
            return Optional.ofNullable(owner)
                    .map(generated -> members.signIn(generated.email().value(), generated.password(), PROGRAM))
                    .map(session -> new Session(session.member().withLocale(language), session.token()));
        } catch (Refusal refusal) {
            if (refusal.code() != Refusal.Code.UNAUTHENTICATED) {
                throw refusal;
            }
            return Optional.empty();
        }
    }

    /** Signs in as the first unchanged sample member, whose emails are then written in this language. */
    public Session signInMember(Locale language) {
        return members.transactions().call(tx -> {
            Member member = first(tx, language);
            return new Session(
                    member,
                    tx.members()
                            .issue(
                                    member,
                                    Token.Purpose.SESSION,
                                    PROGRAM,
                                    members.clock().instant()));
        });
    }

    /** Returns someone whom {@link #signInMember} never chooses. */
    Member otherMember() {
        return members.transactions().call(tx -> first(tx, 2, Locale.KOREAN));
    }

    /** Returns whom {@link #signInMember} would choose. */
    public Member member(Locale language) {
        return members.transactions().call(tx -> first(tx, language));
    }

    private static Member first(Transaction tx, Locale language) {
        // In demo/week.sql, every third member has an English name.
        return first(tx, language.equals(Locale.KOREAN) ? 1 : 0, language);
    }

    private static Member first(Transaction tx, int from, Locale language) {
        Member member = Stream.iterate(from, number -> number < MEMBERS, number -> number + 3)
                .flatMap(number -> lockUnchanged(tx, number).stream())
                .findFirst()
                .map(found -> found.withConfirmed(found.email()).withLocale(language))
                .orElseThrow(() -> Refusal.because(Refusal.Code.WRONG_STATE, "tour.changed"));
        tx.members().save(member);
        return member;
    }

    private static Optional<Member> lockUnchanged(Transaction tx, int number) {
        return tx.members()
                .lock(idOf(number))
                .filter(member -> member.role() == Role.MEMBER)
                .filter(member -> member.email().value().equals("member" + number + "@hangang.example"))
                .filter(member -> tx.members().withPassword(List.of(member)).isEmpty());
    }

    /** Computes {@code md5('demo' || number)::uuid}, as the sample's script does. */
    private static UUID idOf(int number) {
        try {
            ByteBuffer digest = ByteBuffer.wrap(
                    MessageDigest.getInstance("MD5").digest(("demo" + number).getBytes(StandardCharsets.UTF_8)));
            return new UUID(digest.getLong(), digest.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
