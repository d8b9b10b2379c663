package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.*;
import static dev.bookpost.persistence.generated.Tables.FAMILY_CONTACT;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameter;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameters;
import static org.jooq.Records.mapping;
import static org.jooq.impl.DSL.*;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.calendar.Feed;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberQuery;
import dev.bookpost.domain.studio.member.MemberRepository;
import dev.bookpost.domain.studio.member.MemberRepository.Account;
import dev.bookpost.domain.studio.member.MemberRepository.Login;
import dev.bookpost.domain.studio.member.MemberRepository.Proof;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.member.Token.Purpose;
import dev.bookpost.persistence.generated.tables.records.MemberRecord;
import dev.bookpost.persistence.generated.tables.records.MemberTokenRecord;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

record JooqMemberRepository(DSLContext db) implements MemberRepository {

    private static final int MOST_TOKENS = 20;
    private static final SqlTemplate LOCK = new SqlTemplate(SQL.select(MEMBER.fields())
            .from(MEMBER)
            .where(MEMBER.ID.eq(parameter(MEMBER.ID)))
            .and(MEMBER.NAME.ne("")) // erased
            .forNoKeyUpdate());
    private static final SqlTemplate INSERT_TOKEN = new SqlTemplate(SQL.insertInto(MEMBER_TOKEN).set(parameters(
            MEMBER_TOKEN.DIGEST, MEMBER_TOKEN.MEMBER_ID, MEMBER_TOKEN.PURPOSE, MEMBER_TOKEN.ABOUT,
            MEMBER_TOKEN.EXPIRES_AT)));
    private static final SqlTemplate FIND_BY_TOKEN = new SqlTemplate(SQL.select(MEMBER.fields())
            .select(MEMBER_TOKEN.ABOUT)
            .from(MEMBER)
            .join(MEMBER_TOKEN).on(MEMBER_TOKEN.MEMBER_ID.eq(MEMBER.ID))
            .where(MEMBER_TOKEN.DIGEST.eq(parameter(MEMBER_TOKEN.DIGEST)))
            .and(MEMBER_TOKEN.PURPOSE.eq(parameter(MEMBER_TOKEN.PURPOSE)))
            .and(MEMBER_TOKEN.EXPIRES_AT.gt(parameter(MEMBER_TOKEN.EXPIRES_AT))));

    @Override
    public boolean add(Member member, String passwordHash) {
        return db.insertInto(MEMBER)
                .set(toRow(member, passwordHash))
                .onConflict(MEMBER.EMAIL)
                .doNothing()
                .execute() == 1;
    }

    /** Asks first: a violated constraint would end the transaction. */
    @Override
    public boolean save(Member member) {
        if (db.fetchExists(MEMBER, MEMBER.EMAIL.eq(member.email().value()).and(MEMBER.ID.ne(member.id())))) {
            return false;
        }
        // Staff feeds end with the role. The stored role is checked too, because release 0.3 kept them on demotion.
        db.deleteFrom(CALENDAR_FEED)
                .where(CALENDAR_FEED.OWNER_ID.eq(member.id()), CALENDAR_FEED.SCOPE.ne(Feed.Scope.MEMBER.name()))
                .and(member.role() == Role.MEMBER ? noCondition() : DSL.exists(
                        selectOne().from(MEMBER).where(MEMBER.ID.eq(member.id()), MEMBER.ROLE.eq(Role.MEMBER.name()))))
                .execute();
        MemberRecord row = toRow(member, null);
        row.touched(MEMBER.PASSWORD_HASH, false); // it stays as it is
        db.executeUpdate(row);
        return true;
    }

    @Override
    public void setPassword(Member member, String passwordHash) {
        db.update(MEMBER).set(MEMBER.PASSWORD_HASH, passwordHash).where(MEMBER.ID.eq(member.id())).execute();
        // Someone who knew the old password may have created a feed.
        db.deleteFrom(CALENDAR_FEED).where(CALENDAR_FEED.OWNER_ID.eq(member.id())).execute();
    }

    @Override
    public boolean setLanguageChosen(Member member, boolean chosen) {
        return db.update(MEMBER)
                .set(MEMBER.LANGUAGE_CHOSEN, chosen)
                .where(MEMBER.ID.eq(member.id()), MEMBER.LANGUAGE_CHOSEN.ne(chosen))
                .execute() == 1;
    }

    @Override
    public Member get(UUID id) {
        return toMember(db.fetchSingle(MEMBER, MEMBER.ID.eq(id)));
    }

    @Override
    public Map<UUID, Member> byId(Collection<UUID> ids) {
        return db.selectFrom(MEMBER)
                .where(MEMBER.ID.eq(DSL.any(ids.toArray(UUID[]::new))))
                .fetchMap(MEMBER.ID, JooqMemberRepository::toMember);
    }

    @Override
    public Optional<Member> findUnlessErased(UUID id) {
        return db.fetchOptional(MEMBER, MEMBER.ID.eq(id), MEMBER.NAME.ne("")).map(row -> toMember(row));
    }

    @Override
    public Optional<Member> lock(UUID id) {
        return LOCK.on(db).bind(MEMBER.ID, id).fetchFirst(row -> toMember(row.into(new MemberRecord())));
    }

    /** In Java's order of UUIDs, as when they are locked one by one. Unlike PostgreSQL's, it puts 8000… before 0000…. */
    @Override
    public List<Member> lockAll(Collection<UUID> ids) {
        UUID[] sorted = ids.stream().distinct().sorted().toArray(UUID[]::new);
        return db.select(MEMBER.fields())
                .from(MEMBER)
                .join("unnest({0}) with ordinality as wanted (id, place)", DSL.val(sorted))
                .on(MEMBER.ID.eq(field("wanted.id", UUID.class)))
                .where(MEMBER.NAME.ne(""))
                .orderBy(field("wanted.place"))
                .forNoKeyUpdate()
                .of(MEMBER)
                .fetchSize(1_000)
                .collect(Collectors.mapping(row -> toMember(row.into(MEMBER)), Collectors.toList()));
    }

    @Override
    public Set<UUID> withPassword(Collection<Member> members) {
        return db.select(MEMBER.ID)
                .from(MEMBER)
                .where(MEMBER.ID.eq(any(members.stream().map(Member::id).toArray(UUID[]::new))))
                .and(MEMBER.PASSWORD_HASH.isNotNull())
                .fetchSet(MEMBER.ID);
    }

    @Override
    public Optional<Account> find(EmailAddress email) {
        return db.fetchOptional(MEMBER, MEMBER.EMAIL.eq(email.value()).and(MEMBER.NAME.ne("")))
                .map(row -> new Account(toMember(row), row.getPasswordHash()));
    }

    @Override
    public Page<Member> search(String query, Page.Request request) {
        Condition matches = query == null ? noCondition()
                : MemberSearch.matches(db, new MemberQuery(query));
        return Page.of(
                db.selectFrom(MEMBER)
                        .where(matches)
                        .and(MEMBER.NAME.ne("")) // erased
                        .and(request.after() == null ? noCondition() : MEMBER.EMAIL.gt(request.after()))
                        .orderBy(MEMBER.EMAIL)
                        .limit(request.limit() + 1)
                        .fetch(JooqMemberRepository::toMember),
                request, member -> member.email().value());
    }

    @Override
    public Map<String, String> names(Collection<String> addresses) {
        return db.select(MEMBER.EMAIL, MEMBER.NAME)
                .from(MEMBER)
                .where(MEMBER.EMAIL.eq(any(addresses.toArray(String[]::new))))
                .fetchMap(MEMBER.EMAIL, MEMBER.NAME);
    }

    @Override
    public List<Member> lockForgotten(Instant before, int limit) {
        return db.selectFrom(MEMBER)
                .where(MEMBER.CREATED_AT.lt(before))
                .and(not(MEMBER.EMAIL_CONFIRMED))
                .andNotExists(selectOne().from(MEMBER_PASS).where(MEMBER_PASS.MEMBER_ID.eq(MEMBER.ID)))
                .andNotExists(selectOne().from(WAITLIST_ENTRY).where(WAITLIST_ENTRY.MEMBER_ID.eq(MEMBER.ID)))
                .and(MEMBER.PASSWORD_HASH.isNotNull()) // else erased, or known to the studio by telephone
                .andNot(MEMBER.PASSWORD_HASH.startsWith(Account.unusablePrefix())) // invited as staff after signing up
                .and(notExists(selectOne()
                        .from(BOOKING)
                        .where(BOOKING.MEMBER_ID.eq(MEMBER.ID))
                        .and(BOOKING.STATUS.in(Status.PENDING.name(), Status.CONFIRMED.name()))))
                .limit(limit)
                .forUpdate()
                .skipLocked()
                .fetch(JooqMemberRepository::toMember);
    }

    @Override
    public void erase(Member member) {
        // Not the member's id: earlier releases let anyone register that address.
        EmailAddress nowhere = new EmailAddress(UUID.randomUUID() + "@" + Member.ERASED_DOMAIN);
        Member nobody = new Member(
                member.id(), nowhere, false, "", "", member.locale(), member.zone(), Role.MEMBER, false);
        db.executeUpdate(toRow(nobody, null));
        db.deleteFrom(CALENDAR_FEED).where(CALENDAR_FEED.OWNER_ID.eq(member.id())).execute();
        db.deleteFrom(FAMILY_CONTACT)
                .where(FAMILY_CONTACT.MEMBER_ID.eq(member.id()).or(FAMILY_CONTACT.CONTACT_ID.eq(member.id())))
                .execute();
        db.deleteFrom(WAITLIST_REQUEST).where(WAITLIST_REQUEST.MEMBER_ID.eq(member.id())).execute();
        db.deleteFrom(MEMBER_CALL).where(MEMBER_CALL.MEMBER_ID.eq(member.id())).execute();
        db.deleteFrom(MEMBER_PASS).where(MEMBER_PASS.MEMBER_ID.eq(member.id())).execute();
        db.deleteFrom(STAFF_SUBSCRIPTION).where(STAFF_SUBSCRIPTION.MEMBER_ID.eq(member.id())).execute();
        db.deleteFrom(MEMBER_TOKEN).where(MEMBER_TOKEN.MEMBER_ID.eq(member.id())).execute();
    }

    @Override
    public Token issue(Member member, Purpose purpose, String about, Instant now) {
        Token token = Token.of(purpose, now);
        insertOf(token, member, purpose, about).execute();
        if (purpose != Purpose.UNSUBSCRIBE) { // of which each reminder has one
            db.deleteFrom(MEMBER_TOKEN)
                    .where(MEMBER_TOKEN.DIGEST.in(select(MEMBER_TOKEN.DIGEST)
                            .from(MEMBER_TOKEN)
                            .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()))
                            .and(MEMBER_TOKEN.PURPOSE.eq(purpose.name()))
                            .orderBy(MEMBER_TOKEN.EXPIRES_AT.desc())
                            .offset(MOST_TOKENS)))
                    .execute();
        }
        return token;
    }

    @Override
    public Token issueUnsubscribe(Member member, Instant now) {
        Token token = Token.of(Purpose.UNSUBSCRIBE, now);
        insertOf(token, member, Purpose.UNSUBSCRIBE, null).sendWithNext();
        return token;
    }

    private SqlTemplate.Call insertOf(Token token, Member member, Purpose purpose, String about) {
        return INSERT_TOKEN.on(db).bind(new MemberTokenRecord(
                Token.digest(token.text()), member.id(), purpose.name(), about, null, token.expiresAt()));
    }

    @Override
    public List<Token> issueFirstConfirmations(List<Member> members, Instant now) {
        List<Token> tokens = members.stream().map(member -> Token.of(Purpose.CONFIRM, now)).toList();
        if (tokens.isEmpty()) {
            return tokens;
        }
        String[] digests =
                tokens.stream().map(token -> HexFormat.of().formatHex(Token.digest(token.text()))).toArray(String[]::new);
        UUID[] ids = members.stream().map(Member::id).toArray(UUID[]::new);
        String[] addresses = members.stream().map(member -> member.email().value()).toArray(String[]::new);
        db.execute("""
                insert into {0} (digest, member_id, about, purpose, expires_at)
                select decode(digest, 'hex'), id, address, {1}, {2} from unnest({3}, {4}, {5}) as given (digest, id, address)""",
                MEMBER_TOKEN, DSL.val(Purpose.CONFIRM.name()), DSL.val(tokens.getFirst().expiresAt()), DSL.val(digests),
                DSL.val(ids), DSL.val(addresses));
        return tokens;
    }

    @Override
    public List<Login> logins(Member member, String session) {
        Condition isHere = MEMBER_TOKEN.DIGEST.eq(Token.digest(session));
        return db.select(MEMBER_TOKEN.ABOUT, MEMBER_TOKEN.CREATED_AT, field(isHere))
                .from(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()))
                .and(MEMBER_TOKEN.PURPOSE.eq(Purpose.SESSION.name()))
                .orderBy(MEMBER_TOKEN.CREATED_AT.desc())
                .fetch(mapping(Login::new));
    }

    @Override
    public void removeSessionsExcept(Member member, String session) {
        db.deleteFrom(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()))
                .and(MEMBER_TOKEN.PURPOSE.eq(Purpose.SESSION.name()))
                .and(MEMBER_TOKEN.DIGEST.ne(Token.digest(session)))
                .execute();
    }

    @Override
    public Optional<Proof> findProof(Purpose purpose, String token, Instant now) {
        return FIND_BY_TOKEN.on(db)
                .bind(MEMBER_TOKEN.DIGEST, Token.digest(token))
                .bind(MEMBER_TOKEN.PURPOSE, purpose.name())
                .bind(MEMBER_TOKEN.EXPIRES_AT, now)
                .fetchFirst(row -> new Proof(
                        toMember(row.into(new MemberRecord())),
                        purpose == Purpose.CONFIRM ? new EmailAddress(row.get(MEMBER_TOKEN.ABOUT)) : null));
    }

    @Override
    public Optional<String> returnPath(String token) {
        return db.select(MEMBER_TOKEN.ABOUT)
                .from(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.DIGEST.eq(Token.digest(token)), MEMBER_TOKEN.PURPOSE.eq(Purpose.RESET.name()))
                .fetchOptional(MEMBER_TOKEN.ABOUT);
    }

    @Override
    public Optional<EmailAddress> requestedAddress(Member member, Instant now) {
        return db.select(MEMBER_TOKEN.ABOUT)
                .from(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()), MEMBER_TOKEN.PURPOSE.eq(Purpose.CONFIRM.name()))
                .and(MEMBER_TOKEN.ABOUT.ne(member.email().value()))
                .and(MEMBER_TOKEN.EXPIRES_AT.gt(now))
                .limit(1)
                .fetchOptional(row -> new EmailAddress(row.value1()));
    }

    @Override
    public void removeToken(String token) {
        db.deleteFrom(MEMBER_TOKEN).where(MEMBER_TOKEN.DIGEST.eq(Token.digest(token))).execute();
    }

    @Override
    public void removeExpiredTokens(Instant now) {
        db.deleteFrom(MEMBER_TOKEN).where(MEMBER_TOKEN.EXPIRES_AT.lt(now)).execute();
    }

    @Override
    public void removeTokensExcept(Member member, String... kept) {
        db.deleteFrom(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()))
                .and(MEMBER_TOKEN.PURPOSE.ne(Purpose.UNSUBSCRIBE.name()))
                .and(MEMBER_TOKEN.DIGEST.notIn(Arrays.stream(kept).map(Token::digest).toList()))
                .execute();
    }

    @Override
    public void revokeEmailChanges(Member member) {
        db.deleteFrom(MEMBER_TOKEN)
                .where(MEMBER_TOKEN.MEMBER_ID.eq(member.id()))
                .and(MEMBER_TOKEN.PURPOSE.eq(Purpose.CONFIRM.name()))
                .and(MEMBER_TOKEN.ABOUT.ne(member.email().value()))
                .execute();
    }

    @Override
    public List<Member> operators() {
        return db.selectFrom(MEMBER)
                .where(MEMBER.ROLE.eq(DSL.inline(Role.OPERATOR.name())))
                .orderBy(MEMBER.CREATED_AT, MEMBER.ID)
                .fetch(JooqMemberRepository::toMember);
    }

    private static MemberRecord toRow(Member member, String passwordHash) {
        return new MemberRecord(
                member.id(), member.email().value(), member.name(), member.phone(), member.locale().toLanguageTag(),
                member.zone().getId(), member.role().name(), member.reminders(), passwordHash,
                member.emailConfirmed(), null, null, null);
    }

    static Member toMember(MemberRecord row) {
        return new Member(
                row.getId(), new EmailAddress(row.getEmail()), row.getEmailConfirmed(), row.getName(), row.getPhone(),
                Locale.forLanguageTag(row.getLocale()), ZoneId.of(row.getTimeZone()), Role.valueOf(row.getRole()),
                row.getReminders());
    }
}
