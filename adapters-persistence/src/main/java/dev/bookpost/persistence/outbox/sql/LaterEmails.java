package dev.bookpost.persistence.outbox.sql;

import static dev.bookpost.persistence.outbox.sql.ResendTables.tableOf;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.resend.EmailOutline;
import dev.bookpost.domain.outbox.resend.LossRepository;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link LossRepository#withLaterOfSameReference}.
 *
 * @param hasLinks whether there are any links that this database user may read
 */
@NullMarked
record LaterEmails(DSLContext db, ResendTables tables, boolean hasLinks) {

    private record Topic(UUID reference, String recipient) {}

    /** The last email about a topic in one group, or outside any. */
    private record Last(
            UUID reference, String recipient, @Nullable String group, long seq) {}

    /** Returns those of the emails that a later one has overtaken. A copy has the place of the email that the application enqueued. */
    Set<UUID> overtakenAmong(List<EmailOutline> selected) {
        List<EmailOutline> withReference = selected.stream()
                .filter(email -> !email.reference().equals(email.id()))
                .toList();
        if (withReference.isEmpty()) {
            return Set.of();
        }
        Map<UUID, Long> firstSeqs = firstSeqsOfCopies(withReference);
        Map<Topic, List<Last>> byTopic = lastEmails(withReference).stream()
                .collect(Collectors.groupingBy(last -> new Topic(last.reference(), last.recipient())));
        return withReference.stream()
                .filter(email ->
                        byTopic.getOrDefault(new Topic(email.reference(), email.recipient()), List.of()).stream()
                                .filter(last ->
                                        email.group() == null || !email.group().equals(last.group()))
                                .anyMatch(last -> last.seq() > firstSeqs.getOrDefault(email.id(), email.seq())))
                .map(EmailOutline::id)
                .collect(Collectors.toSet());
    }

    private Map<UUID, Long> firstSeqsOfCopies(List<EmailOutline> selected) {
        ResendTables.Links links = tables.links();
        return hasLinks
                ? db.select(links.copyId(), links.firstSeq())
                        .from(tableOf(links.copyId()))
                        .where(IdLists.contain(
                                db,
                                links.copyId(),
                                selected.stream().map(EmailOutline::id).toList()))
                        .collect(Records.intoMap())
                : Map.of();
    }

    /** Both columns have an index, so the planner can avoid a reference that a whole newsletter shares, or a busy recipient. */
    private List<Last> lastEmails(List<EmailOutline> selected) {
        ResendTables.Emails emails = tables.emails();
        TableField<?, UUID> copyId = tables.links().copyId();
        Condition isNoCopy = hasLinks
                ? DSL.field(DSL.selectCount().from(tableOf(copyId)).where(copyId.eq(emails.id())))
                        .eq(0)
                : DSL.noCondition();
        return db.select(emails.reference(), emails.recipient(), emails.group(), DSL.max(emails.seq()))
                .from(tableOf(emails.id()))
                .where(
                        emails.reference()
                                .in(selected.stream()
                                        .map(EmailOutline::reference)
                                        .distinct()
                                        .toList()),
                        emails.recipient()
                                .in(selected.stream()
                                        .map(EmailOutline::recipient)
                                        .distinct()
                                        .toList()),
                        emails.dueAt().le(tables.now()),
                        tables.outcomes().state().ne(MailState.WITHDRAWN.name()),
                        isNoCopy)
                .groupBy(emails.reference(), emails.recipient(), emails.group())
                .fetch(Records.mapping(Last::new));
    }
}
