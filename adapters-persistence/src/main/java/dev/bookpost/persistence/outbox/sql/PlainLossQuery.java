package dev.bookpost.persistence.outbox.sql;

import static dev.bookpost.persistence.outbox.sql.ResendTables.tableOf;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import dev.bookpost.domain.outbox.resend.LossRepository;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.SelectQuery;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/**
 * Reads {@linkplain LossRepository#latestPlainLosses plain losses} with one statement. It leaves every email that needs a judgement to
 * {@link LossStatusQuery}, so a new fact that can close a loss must also be excluded here.
 *
 * @param hasLinks whether there are any links that this database user may read
 */
@NullMarked
record PlainLossQuery(DSLContext db, ResendTables tables, boolean hasLinks) {

    /** Takes a query for the email and the type of some bounces, and adds columns to it. */
    Map<UUID, UndeliveredEmail> among(SelectQuery<?> chosen) {
        ResendTables.Bounces bounces = tables.bounces();
        ResendTables.Emails emails = tables.emails();
        chosen.addSelect(
                bounces.status(), bounces.receivedAt(), bounces.explanation(), bounces.atForward(), bounces.listed());
        Table<?> latest = chosen.asTable("latest");
        Field<UUID> id = requireNonNull(latest.field(bounces.emailId()));
        Field<String> type = requireNonNull(latest.field(bounces.type()));
        return db
                .select(
                        id,
                        emails.recipient(),
                        type,
                        latest.field(bounces.status()),
                        latest.field(bounces.receivedAt()),
                        latest.field(bounces.explanation()),
                        latest.field(bounces.atForward()),
                        latest.field(bounces.listed()),
                        tables.outcomes().providerFailure(),
                        tables.outcomes().endedAt())
                .from(latest)
                .join(tableOf(emails.id()))
                .on(IdLists.lookUp(db, emails.id(), id))
                .where(isSentOnceAndNotDismissed(), hasNoOtherBounce(id, type), hasNoLink(id))
                .fetch(row -> {
                    BounceDetails details = new BounceDetails(row.value6(), row.value7(), row.value8());
                    Bounce bounce =
                            new Bounce(BounceType.valueOf(row.value3()), row.value4(), row.value5(), row.value6());
                    return UndeliveredEmail.bounced(
                            row.value1(), row.value2(), bounce, details, row.value9(), row.value10());
                })
                .stream()
                .filter(loss -> !loss.recipient().isEmpty()) // it was erased
                .collect(Collectors.toMap(UndeliveredEmail::id, loss -> loss));
    }

    private Condition isSentOnceAndNotDismissed() {
        ResendTables.Outcomes outcomes = tables.outcomes();
        return DSL.and(
                outcomes.state().eq(DSL.inline(MailState.SENT.name())),
                outcomes.uncertain().eq(false),
                outcomes.dismissedAt().isNull());
    }

    private Condition hasNoOtherBounce(Field<UUID> id, Field<String> type) {
        ResendTables.Bounces bounces = tables.bounces();
        return DSL.notExists(DSL.selectOne()
                .from(tableOf(bounces.emailId()))
                .where(
                        bounces.emailId().eq(id),
                        bounces.type().ne(type),
                        bounces.type().ne(BounceType.COMPLAINT.name())));
    }

    private Condition hasNoLink(Field<UUID> id) {
        ResendTables.Links links = tables.links();
        Table<?> table = tableOf(links.copyId());
        return hasLinks
                ? DSL.notExists(DSL.selectOne().from(table).where(links.copyId().eq(id)))
                        .andNotExists(DSL.selectOne()
                                .from(table)
                                .where(links.firstId().eq(id)))
                : DSL.noCondition();
    }
}
