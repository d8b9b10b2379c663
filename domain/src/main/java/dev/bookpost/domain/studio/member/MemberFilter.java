package dev.bookpost.domain.studio.member;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.EmailAddress;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of the member list and its export. A member must meet both.
 *
 * @param query part of a name, address or phone number. A whole address matches only its owner, and a blank text everyone
 * @param email a whole address. Any other text, even an empty one, matches nobody
 */
@NullMarked
public record MemberFilter(@Nullable String query, @Nullable String email) {
    private static final int BATCH = 1_000;

    public MemberFilter {
        query = query == null || query.isBlank() ? null : query;
    }

    public boolean matchesEveryone() {
        return query == null && email == null;
    }

    /** Returns one page of the matching members, in order of address. */
    public Page<Member> find(MemberRepository members, Page.Request request) {
        return email == null
                ? search(members, request)
                : onlyPage(ownerOf(email, members).filter(owner -> query == null || isFoundByQuery(owner, members)));
    }

    private Page<Member> search(MemberRepository members, Page.Request request) {
        return query != null && EmailAddress.parse(query).isPresent()
                ? onlyPage(ownerOf(query, members))
                : members.search(query, request);
    }

    private boolean isFoundByQuery(Member member, MemberRepository members) {
        String cursor = null;
        do {
            Page<Member> page = search(members, new Page.Request(cursor, BATCH));
            if (page.items().stream().map(Member::id).anyMatch(member.id()::equals)) {
                return true;
            }
            cursor = page.next();
        } while (cursor != null);
        return false;
    }

    private static Optional<Member> ownerOf(String address, MemberRepository members) {
        return EmailAddress.parse(address).flatMap(members::find).map(MemberRepository.Account::member);
    }

    private static Page<Member> onlyPage(Optional<Member> member) {
        return new Page<>(member.stream().toList(), null);
    }
}
