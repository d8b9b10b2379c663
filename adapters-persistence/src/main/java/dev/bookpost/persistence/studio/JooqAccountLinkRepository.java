package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.MEMBER;
import static dev.bookpost.persistence.generated.Tables.MEMBER_TOKEN;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.AccountLinkRepository;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Token;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

/** The links among a member's tokens. */
@NullMarked
record JooqAccountLinkRepository(DSLContext db) implements AccountLinkRepository {
    @Override
    public void revokeAllExcept(Member member, String token) {
        db.deleteFrom(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()))
                .and(MEMBER_TOKEN.PURPOSE.in(Token.Purpose.CONFIRM.name(), Token.Purpose.RESET.name()))
                .and(MEMBER_TOKEN.DIGEST.ne(Token.digest(token)))
                .execute();
    }

    @Override
    public void revokeConfirmations(Member member, EmailAddress address) {
        db.deleteFrom(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()))
                .and(MEMBER_TOKEN.PURPOSE.eq(Token.Purpose.CONFIRM.name()))
                .and(MEMBER_TOKEN.ABOUT.eq(address.value()))
                .execute();
    }

    @Override
    public void revokeUnsubscribeLinks(Member member) {
        db.deleteFrom(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()))
                .and(MEMBER_TOKEN.PURPOSE.eq(Token.Purpose.UNSUBSCRIBE.name()))
                .execute();
    }

    @Override
    public void markClaimed(Member member) {
        db.update(MEMBER)
                .set(MEMBER.CLAIMED, true)
                .where(MEMBER.ID.eq(member.id()))
                .execute();
    }

    @Override
    public boolean isClaimed(Member member) {
        return db.fetchExists(MEMBER, MEMBER.ID.eq(member.id()), MEMBER.CLAIMED.isTrue());
    }
}
