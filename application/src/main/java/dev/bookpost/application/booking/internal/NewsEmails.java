package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.notice.Notice;
import dev.bookpost.domain.notice.internal.DetailsNotice;
import dev.bookpost.domain.outbox.NewMail;
import dev.bookpost.domain.studio.internal.CallRepository;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import dev.bookpost.domain.text.Texts;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Emails what {@link Untold} found, and has the call list follow those emails. */
@NullMarked
public record NewsEmails(Transaction tx, Instant now) {
    /** Returns the group that keeps a member's notices about one resource in order. */
    public static String group(Resource resource, Member member) {
        return "news:" + resource.id() + ":" + member.id();
    }

    /** Sends news about one locked resource to a locked member. Dates with the same topics share an email. */
    public void send(Member member, List<Untold.News> news) {
        for (List<Untold.News> dates : news.stream()
                .collect(Collectors.groupingBy(Untold.News::topics, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            if (member.hasEmail()) {
                tx.outbox().add(compose(member, dates));
            }
            CallRepository.follow(
                    tx,
                    member,
                    dates.getFirst().booking().id(),
                    dates.stream().flatMap(date -> date.changes().stream()).toList());
        }
        news.forEach(new Untold(tx, now)::settle);
    }

    private NewMail compose(Member member, List<Untold.News> dates) {
        Untold.News first = dates.getFirst();
        Resource resource = first.resource();
        Locale locale = member.locale();
        BookingFacts facts = new BookingFacts(tx);
        List<Slot> slots = dates.stream().map(Untold.News::time).distinct().toList();
        String details = first.topics().contains(Topic.NOT_MOVED)
                ? ""
                : String.join(" ", new Remarks(facts, new Texts(locale)).teachersAndPlace(resource, slots));
        Notice notice = new Notice(
                resource.studio().letterhead(locale),
                resource.name().in(locale),
                resource.rules().zone(),
                slots,
                details,
                "/bookings",
                now);
        List<Booking> revised = dates.stream()
                .filter(date -> !date.onlyDetails().topics().isEmpty())
                .map(Untold.News::booking)
                .toList();
        DetailsNotice contents = new DetailsNotice(
                notice,
                facts.emailedEntries(revised, resource, locale),
                first.topics().stream().map(Topic::name).toList());
        return new NewMail(
                DetailsNotice.KIND,
                first.booking().id(),
                group(resource, member),
                member.email(),
                locale,
                contents,
                null,
                slots.getLast().end());
    }
}
