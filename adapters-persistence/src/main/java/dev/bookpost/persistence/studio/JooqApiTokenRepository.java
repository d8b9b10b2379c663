package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.API_TOKEN;
import static dev.bookpost.persistence.generated.Tables.MEMBER;

import dev.bookpost.domain.studio.apitoken.ApiToken;
import dev.bookpost.domain.studio.apitoken.ApiTokenRepository;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.persistence.generated.tables.records.ApiTokenRecord;
import dev.bookpost.persistence.generated.tables.records.MemberRecord;
import dev.bookpost.persistence.jdbc.ResultRow;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** API tokens in PostgreSQL. */
@NullMarked
record JooqApiTokenRepository(DSLContext db) implements ApiTokenRepository {
    private static final SqlTemplate FIND = withOwners(API_TOKEN.DIGEST.eq(SqlTemplate.parameter(API_TOKEN.DIGEST)));
    private static final SqlTemplate ALL = withOwners(DSL.noCondition());

    @Override
    public void add(ApiToken token, byte[] digest) {
        db.executeInsert(new ApiTokenRecord(
                token.id(),
                digest,
                token.owner().id(),
                token.name(),
                token.role().name(),
                token.createdAt(),
                token.expiresAt(),
                token.lastUsedAt()));
    }

    @Override
    public Optional<ApiToken> find(byte[] digest) {
        return FIND.on(db).bind(API_TOKEN.DIGEST, digest).fetchFirst(JooqApiTokenRepository::toToken);
    }

    @Override
    public List<ApiToken> all() {
        return ALL.on(db).fetch(JooqApiTokenRepository::toToken);
    }

    @Override
    public void recordUse(UUID id, Instant now) {
        db.update(API_TOKEN)
                .set(API_TOKEN.LAST_USED_AT, now)
                .where(API_TOKEN.ID.eq(id))
                .execute();
    }

    @Override
    public boolean remove(UUID id) {
        return db.deleteFrom(API_TOKEN).where(API_TOKEN.ID.eq(id)).execute() == 1;
    }

    @Override
    public void removeOwnedBy(UUID memberId) {
        db.deleteFrom(API_TOKEN).where(API_TOKEN.MEMBER_ID.eq(memberId)).execute();
    }

    private static SqlTemplate withOwners(Condition which) {
        return new SqlTemplate(SqlTemplate.SQL
                .select(API_TOKEN.fields())
                .select(MEMBER.fields())
                .from(API_TOKEN)
                .join(MEMBER)
                .on(MEMBER.ID.eq(API_TOKEN.MEMBER_ID))
                .where(which)
                .orderBy(API_TOKEN.CREATED_AT, API_TOKEN.ID));
    }

    private static ApiToken toToken(ResultRow row) {
        return new ApiToken(
                row.get(API_TOKEN.ID),
                JooqMemberRepository.toMember(row.into(new MemberRecord())),
                row.get(API_TOKEN.NAME),
                Role.valueOf(row.get(API_TOKEN.ROLE)),
                row.get(API_TOKEN.CREATED_AT),
                row.getOrNull(API_TOKEN.EXPIRES_AT),
                row.getOrNull(API_TOKEN.LAST_USED_AT));
    }
}
