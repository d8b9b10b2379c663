package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.MEMBER;
import static dev.bookpost.persistence.generated.Tables.REMINDER_REFRESH;

import dev.bookpost.domain.studio.member.DirectoryRepository;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberQuery;
import dev.bookpost.domain.studio.member.Role;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sends members as one array per column, so that an import takes two statements. */
@NullMarked
public record JooqDirectoryRepository(DSLContext db) implements DirectoryRepository {
    private static final long IMPORT_LOCK = 0x626f6f6b_696d7074L; // "bookimpt"
    private static final Condition NOT_ERASED = MEMBER.NAME.ne("");
    private static final List<Field<?>> IMPORTED =
            List.of(MEMBER.ID, MEMBER.EMAIL, MEMBER.NAME, MEMBER.PHONE, MEMBER.LOCALE, MEMBER.TIME_ZONE);

    @Override
    public List<Member> byName(String query, int offset, int limit) {
        return db.selectFrom(MEMBER)
                .where(NOT_ERASED)
                .and(query.isBlank() ? DSL.noCondition() : MemberSearch.matches(db, new MemberQuery(query)))
                .orderBy(DSL.lower(MEMBER.NAME), MEMBER.ID)
                .limit(offset, limit)
                .fetch(JooqMemberRepository::toMember);
    }

    @Override
    public List<Member> after(@Nullable Member last, int limit) {
        Condition follows = last == null
                ? DSL.noCondition()
                : DSL.row(DSL.lower(MEMBER.NAME), MEMBER.ID).gt(DSL.lower(last.name()), DSL.val(last.id()));
        return db.selectFrom(MEMBER)
                .where(NOT_ERASED, follows)
                .orderBy(DSL.lower(MEMBER.NAME), MEMBER.ID)
                .limit(limit)
                .fetch(JooqMemberRepository::toMember);
    }

    @Override
    public void lockForImport() {
        db.fetch("select pg_advisory_xact_lock(?)", IMPORT_LOCK);
    }

    @Override
    public List<Member> all() {
        // An import then compares up to 50,000 rows with these, which on a slow machine takes more than the usual ten
        // seconds.
        db.execute("set local idle_in_transaction_session_timeout = '2min'");
        return fetch(NOT_ERASED);
    }

    @Override
    public List<Member> staff() {
        return fetch(MEMBER.ROLE.ne(Role.MEMBER.name()));
    }

    @Override
    public Map<UUID, Member> byId(Collection<UUID> ids) {
        return fetch(MEMBER.ID.eq(DSL.any(ids.toArray(UUID[]::new)))).stream()
                .collect(Collectors.toMap(Member::id, member -> member));
    }

    private List<Member> fetch(Condition condition) {
        return db.selectFrom(MEMBER)
                .where(condition)
                .orderBy(MEMBER.NAME, MEMBER.ID)
                .fetchSize(1_000)
                .collect(Collectors.mapping(JooqMemberRepository::toMember, Collectors.toList()));
    }

    @Override
    public int addAll(List<Member> members) {
        return db.insertInto(MEMBER, IMPORTED)
                .select(DSL.select(
                                IMPORTED.stream().map(column -> given(column)).toList())
                        .from(rows(members)))
                .onConflictDoNothing()
                .execute();
    }

    @Override
    public void updateAll(List<Member> members, Instant now) {
        Condition hasNoEmail = MEMBER.EMAIL.endsWith("@" + Member.NO_EMAIL_DOMAIN);
        db.update(MEMBER)
                .set(MEMBER.NAME, given(MEMBER.NAME))
                .set(MEMBER.PHONE, given(MEMBER.PHONE))
                .set(MEMBER.LOCALE, given(MEMBER.LOCALE))
                .set(MEMBER.EMAIL, DSL.when(hasNoEmail, given(MEMBER.EMAIL)).otherwise(MEMBER.EMAIL))
                .from(rows(members))
                .where(MEMBER.ID.eq(given(MEMBER.ID)), NOT_ERASED)
                .execute();
        db.insertInto(REMINDER_REFRESH, REMINDER_REFRESH.BOOKING_ID)
                .select(DSL.select(BOOKING.ID)
                        .from(BOOKING)
                        .where(BOOKING.MEMBER_ID.eq(DSL.any(ids(members))), BOOKING.ENDS_AT.gt(now)))
                .execute();
    }

    private static <T> Field<T> given(Field<T> column) {
        return DSL.field(DSL.name("given", column.getName()), column.getType());
    }

    private static Table<?> rows(List<Member> members) {
        return DSL.table(
                "unnest({0}, {1}, {2}, {3}, {4}, {5}) as given (id, email, name, phone, locale, time_zone)",
                DSL.val(ids(members)),
                column(members, member -> member.email().value()),
                column(members, Member::name),
                column(members, Member::phone),
                column(members, member -> member.locale().toLanguageTag()),
                column(members, member -> member.zone().getId()));
    }

    private static UUID[] ids(List<Member> members) {
        return members.stream().map(Member::id).toArray(UUID[]::new);
    }

    private static Field<String[]> column(List<Member> members, Function<Member, String> value) {
        String[] values = members.stream().map(value).toArray(String[]::new);
        return DSL.val(values);
    }

    @Override
    public String plainSpelling(String word) {
        return LatinSpellings.plain(word).orElse(word);
    }
}
