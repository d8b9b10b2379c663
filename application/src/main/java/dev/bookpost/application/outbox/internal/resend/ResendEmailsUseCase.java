package dev.bookpost.application.outbox.internal.resend;

import dev.bookpost.application.outbox.internal.operations.Operations;
import dev.bookpost.application.outbox.internal.operations.Operator;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailPreview;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusal;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the contents of finished emails, and sends them again as new emails. The console, the HTTP API, the command, the library and the
 * front desk all use it. A method that throws {@link ResendRefusedException} for one email has queued nothing.
 *
 * @param onDiscard is given each dead email that its copy has replaced
 */
@NullMarked
public record ResendEmailsUseCase(
        ResendTransactions transactions, Operator operator, MailPreview preview, Consumer<UUID> onDiscard) {

    private static final int BATCH = 25;
    private static final int MAX_TRIES = 5;

    /** Checking an email loads its contents. */
    private static final int MOST_PLANNED = 200;

    /** The entries of the action log. None names an address, so that erasure need not find them. */
    private enum Action {
        COPIED,
        COPIED_ELSEWHERE
    }

    /** What Resend all has done. */
    public record Report(int queued, Map<ResendRefusal, Integer> skipped) {}

    /**
     * What Resend all would do.
     *
     * @param checked the newest of the emails that match, newest first
     * @param skipped why it would skip some of those
     */
    public record Plan(int matched, List<TrackedMail> checked, Map<UUID, ResendRefusal> skipped) {}

    private record Copied(TrackedMail original, UUID copyId) {}

    /** Returns it for the same operator and outbox, in a host that has no bookings. */
    public static ResendEmailsUseCase of(Operations operations, MailPreview preview) {
        return new ResendEmailsUseCase(
                ResendTransactions.of(operations.transactions()),
                operations.operator(),
                preview,
                operations.onDiscard());
    }

    /**
     * Returns a finished email with its kept contents, in which our own tokens are masked.
     *
     * @throws Operator.NotPermitted if this operator may not see them
     */
    public Optional<Mail> contents(UUID id) {
        try {
            Mail email = inTransaction(
                    copier -> copier.read(copier.desk().find(id).orElseThrow(ResendRefusal.NOT_FOUND::exception)));
            if (!operator.mayReadContentsOf(email)) {
                throw new Operator.NotPermitted();
            }
            return Optional.of(email.masked());
        } catch (ResendRefusedException e) {
            return Optional.empty();
        }
    }

    /** Returns what can be done with the email, without locking it. */
    public ResendInfo info(UUID id) {
        try {
            return inTransaction(copier -> ResendInfo.read(copier, id, operator));
        } catch (ResendRefusedException e) {
            return ResendInfo.withoutContents(e.reason(), ResendInfo.Related.NONE);
        }
    }

    /**
     * Queues a copy of one email, and returns its id.
     *
     * @param address null for the email's own recipient. Another address requires the right to read contents, because it reveals them
     */
    public UUID sendCopy(UUID id, @Nullable EmailAddress address) {
        return sendCopy(id, address, Integer.MAX_VALUE);
    }

    /** Like the other form, but refuses if the email has more copies than the caller has seen, so that a double click queues one. */
    public UUID sendCopy(UUID id, @Nullable EmailAddress address, int knownCopies) {
        operator.requireMayChange();
        Copied copied = inTransaction(copier -> {
            boolean isLocked = copier.lock(List.of(copier.load(id).email())).contains(id);
            Lineage original = copier.load(id);
            boolean isElsewhere =
                    address != null && !address.value().equals(original.email().recipient());
            if (isElsewhere && !operator.mayReadContents()) {
                throw new Operator.NotPermitted();
            }
            ResendRefusal.STILL_QUEUED.throwIf(!isLocked);
            ResendRefusal.ALREADY_COPIED.throwIf(original.copyIds().size() > knownCopies);
            UUID copyId = copier.queue(List.of(copier.check(original, address == null ? null : address.value())))
                    .getFirst();
            copier.store()
                    .log(
                            UUID.randomUUID(),
                            operator.name(),
                            (isElsewhere ? Action.COPIED_ELSEWHERE : Action.COPIED).name(),
                            1);
            return new Copied(original.email(), copyId);
        });
        afterCopying(copied.original());
        return copied.copyId();
    }

    /** Counts the selected emails among these undelivered ones, and checks the newest of them. */
    public Plan plan(ResendSelection selection, List<UUID> undelivered) {
        List<TrackedMail> matched = inTransaction(copier -> selection.matching(copier.desk(), undelivered));
        List<TrackedMail> checked = matched.stream().limit(MOST_PLANNED).toList();
        Map<UUID, ResendRefusal> skipped = new HashMap<>();
        for (List<UUID> ids :
                batches(checked.reversed().stream().map(TrackedMail::id).toList())) {
            skipped.putAll(inTransaction(copier -> {
                ResendBatch batch = new ResendBatch(copier, selection, ids);
                batch.plan();
                return batch.skipped();
            }));
        }
        return new Plan(matched.size(), checked, skipped);
    }

    /**
     * Queues a copy of each selected email that bounced or was skipped, and has no copy yet. It works from the oldest, in short
     * transactions, so calling it again after a crash finishes the job.
     */
    public Report resendAll(ResendSelection selection) {
        operator.requireMayChange();
        UUID action = UUID.randomUUID();
        int queued = 0;
        Map<ResendRefusal, Integer> skipped = new EnumMap<>(ResendRefusal.class);
        long upToSeq = selection.query().upToSeq();
        long lastSeq = 0;
        while (lastSeq < upToSeq) {
            long afterSeq = lastSeq;
            ResendRepository.Window window =
                    inTransaction(copier -> copier.store().nextUndelivered(afterSeq, upToSeq));
            for (List<UUID> ids : batches(window.ids())) {
                ResendBatch batch = resendBatch(selection, ids, action);
                batch.resent().forEach(this::afterCopying);
                queued += batch.resent().size();
                batch.skipped().values().forEach(why -> skipped.merge(why, 1, Integer::sum));
            }
            lastSeq = window.lastSeq();
        }
        return new Report(queued, skipped);
    }

    private ResendBatch resendBatch(ResendSelection selection, List<UUID> ids, UUID action) {
        for (int tries = 1; ; tries++) {
            try {
                return inTransaction(copier -> {
                    ResendBatch batch = new ResendBatch(copier, selection, ids);
                    batch.run();
                    if (!batch.resent().isEmpty()) {
                        copier.store()
                                .log(
                                        action,
                                        operator.name(),
                                        Action.COPIED.name(),
                                        batch.resent().size());
                    }
                    return batch;
                });
            } catch (ResendRefusedException changedMeanwhile) {
                if (tries == MAX_TRIES) {
                    throw changedMeanwhile;
                }
            }
        }
    }

    private void afterCopying(TrackedMail original) {
        if (original.state() == MailState.DEAD) {
            onDiscard.accept(original.id());
        }
    }

    private static List<List<UUID>> batches(List<UUID> ids) {
        return IntStream.iterate(0, start -> start < ids.size(), start -> start + BATCH)
                .mapToObj(start -> ids.subList(start, Math.min(start + BATCH, ids.size())))
                .toList();
    }

    private <R> R inTransaction(Function<Copier, R> work) {
        return transactions.resending((desk, service) -> work.apply(Copier.open(desk, service, preview)));
    }
}
