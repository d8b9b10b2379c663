package dev.bookpost.application.studio.memberdirectory;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberFilter;
import org.jspecify.annotations.NullMarked;

/** Lists the members who match a filter, for staff. */
@NullMarked
public record MemberList(Transactions transactions) {
    public Page<Member> page(Member reader, MemberFilter filter, Page.Request request) {
        Access.toRead(reader);
        return transactions.call(tx -> filter.find(tx.members(), request));
    }
}
