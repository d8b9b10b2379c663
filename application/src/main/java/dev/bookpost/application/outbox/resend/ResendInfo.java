package dev.bookpost.application.outbox.resend;

import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an email's page says about its contents and copies.
 *
 * @param whyNoContents null if the email is dead or its contents are kept
 * @param hidesContents whether it has contents that this operator may not see
 * @param refusal why no copy can go to its own recipient, or null
 * @param takesAddress whether this operator can send a copy to another address
 * @param keptUntil null if the email is dead, or has no contents
 */
@NullMarked
public record ResendInfo(
        @Nullable ResendRefusal whyNoContents,
        boolean hidesContents,
        @Nullable ResendRefusal refusal,
        boolean takesAddress,
        @Nullable Instant keptUntil,
        Related related) {

    /**
     * The emails that the page links to.
     *
     * @param isSideCopy whether it is a copy for someone else, which repairs nothing
     * @param copies the newest few that are not erased, newest first
     * @param later the newest email that follows it in its group
     * @param blocksRequeue whether that is why this dead email cannot be requeued
     */
    public record Related(
            @Nullable UUID originalId,
            boolean isSideCopy,
            int copyCount,
            List<TrackedMail> copies,
            @Nullable TrackedMail later,
            boolean blocksRequeue) {
        static final Related NONE = new Related(null, false, 0, List.of(), null, false);
    }

    private static final int MOST_READ = 20;

    static ResendInfo withoutContents(ResendRefusal why, Related related) {
        return new ResendInfo(why, false, why, false, null, related);
    }

    static ResendInfo read(Copier copier, UUID id, Operator operator) {
        Lineage lineage = copier.load(id);
        Related related = related(copier, lineage);
        Mail email;
        try {
            email = copier.read(lineage.email());
        } catch (ResendRefusedException e) {
            return withoutContents(e.reason(), related);
        }
        ResendRefusal refusal = refusalOf(copier, lineage);
        // A copy of a test could reach the original's recipient without repairing her loss.
        boolean takesAddress = operator.mayReadContents()
                && !lineage.isSideCopy()
                && MessageContent.isPayloadOf(email)
                && (refusal == null || refusal == ResendRefusal.SUPPRESSED);
        return new ResendInfo(
                null,
                !operator.mayReadContentsOf(email),
                refusal,
                takesAddress,
                copier.store().keptUntil(id).orElse(null),
                related);
    }

    private static @Nullable ResendRefusal refusalOf(Copier copier, Lineage lineage) {
        try {
            copier.check(lineage, null);
            return null;
        } catch (ResendRefusedException e) {
            return e.reason();
        }
    }

    private static Related related(Copier copier, Lineage lineage) {
        TrackedMail email = lineage.email();
        boolean blocksRequeue = email.state() == MailState.DEAD
                && RequeueRule.objectionTo(copier.repository(), email.id()).orElse(null)
                        == OperatorRepository.Objection.SUPERSEDED;
        List<UUID> copyIds = copier.copiesOf(lineage);
        return new Related(
                lineage.originalId().orElse(null),
                lineage.isSideCopy(),
                copyIds.size(),
                copier.load(copyIds.reversed().stream().limit(MOST_READ).toList()).stream()
                        .map(Lineage::email)
                        .filter(copy -> !copy.recipient().isEmpty())
                        .toList(),
                later(copier, lineage, blocksRequeue).orElse(null),
                blocksRequeue);
    }

    /** Requeueing is blocked by any later email of the group, even by a copy or by one to someone else. */
    private static Optional<TrackedMail> later(Copier copier, Lineage lineage, boolean blocksRequeue) {
        String group = lineage.group();
        if (group == null) {
            return Optional.empty();
        }
        List<UUID> ids = copier.store()
                .newestInGroup(
                        group, blocksRequeue ? null : lineage.email().recipient(), lineage.firstSeq() + 1, MOST_READ);
        return copier.load(ids).stream()
                .filter(other -> blocksRequeue || other.firstSeq() > lineage.firstSeq())
                .map(Lineage::email)
                .findFirst();
    }

    /** Whether a copy can be sent to at least some address. */
    public boolean offersCopy() {
        return refusal == null || takesAddress;
    }
}
