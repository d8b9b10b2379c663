package dev.bookpost.application.outbox.resend;

import dev.bookpost.application.outbox.events.FailureEvents;
import dev.bookpost.application.outbox.operations.BulkCursor;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.actionlog.LoggedAction;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.events.EmailEvent;
import dev.bookpost.domain.outbox.resend.EmailOutline;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.store.Portions;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the contents of finished emails, and sends them again as new emails. The console, the HTTP API, the command, the library and the
 * front desk all use it. A method that throws {@link ResendRefusedException} for one email has queued nothing.
 *
 * @param events hears of each dead email that its copy has replaced
 */
@NullMarked
public record ResendEmailsUseCase(
        ResendTransactions transactions, Operator operator, MailPreview preview, FailureEvents events) {

    private static final int BATCH = 25;
    private static final int MAX_TRIES = 5;

    /** Checking an email loads its contents, so a confirmation checks only this many. */
    public static final int MOST_CHECKED = 200;

    private record Copied(TrackedMail copy, List<EmailEvent> discards) {}

    /** Returns it for the same operator and outbox, in a host that has no bookings. */
    public static ResendEmailsUseCase of(Operations operations, MailPreview preview) {
        return new ResendEmailsUseCase(
                ResendTransactions.of(operations.transactions()), operations.operator(), preview, operations.events());
    }

    /**
     * Returns a finished email with its kept contents, in which our own tokens are masked.
     *
     * @throws Operator.NotPermitted if this operator may not see them
     */
    public Optional<Mail> contents(UUID id) {
        try {
            Mail email = inTransaction(copier ->
                    copier.read(copier.repository().find(id).orElseThrow(ResendRefusal.NOT_FOUND::exception)));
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

    /** Queues a copy of one email, and returns it as it was committed. */
    public TrackedMail sendCopy(UUID id, CopyRequest request) {
        operator.requireMayChange();
        Copied copied = inTransaction(copier -> sendCopy(copier, id, request));
        events.afterCommit(copied.discards());
        return copied.copy();
    }

    private Copied sendCopy(Copier copier, UUID id, CopyRequest request) {
        // Locking the whole family makes this wait for someone who is resending another of its emails.
        Set<UUID> locked = copier.lock(copier.load(copier.load(id).familyIds()).stream()
                .map(Lineage::email)
                .toList());
        Lineage original = copier.load(id);
        LoggedAction action = request.actionFor(original.email());
        if (action != LoggedAction.COPIED && !operator.mayReadContents()) {
            throw new Operator.NotPermitted();
        }
        ResendRefusal.STILL_QUEUED.throwIf(!locked.contains(id));
        boolean repairs = action != LoggedAction.SIDE_COPY;
        ResendRefusal.ALREADY_COPIED.throwIf(repeatsUnseenCopy(copier, original, request, repairs));
        ResendRefusal.ALREADY_SETTLED.throwIf(repairs && request.wasOpen() && !copier.isOpen(id));
        EmailAddress address = request.address();
        Copier.Approved approved = copier.check(original, address == null ? null : address.value());
        UUID copyId = copier.queue(List.of(approved), repairs ? Copier.Purpose.REPAIR : Copier.Purpose.SIDE_COPY)
                .getFirst();
        List<UUID> replaced = copier.load(repairs ? locked : Set.of()).stream()
                .filter(member -> member.email().state() == MailState.DEAD)
                .map(Lineage::id)
                .toList();
        if (!replaced.isEmpty()) {
            copier.store().discard(replaced);
        }
        copier.store().log(UUID.randomUUID(), operator.name(), action, 1);
        return new Copied(
                copier.repository().find(copyId).orElseThrow(), events.storeDiscards(copier.repository(), replaced));
    }

    /** Whether a copy that the operator has not seen goes to the same address, or makes the same repair. */
    private static boolean repeatsUnseenCopy(Copier copier, Lineage original, CopyRequest request, boolean repairs) {
        List<UUID> copies = copier.copiesOf(original);
        int unseen = copies.size() - Math.max(0, request.knownCopies());
        String recipient = request.address() == null
                ? original.email().recipient()
                : request.address().value();
        return unseen > 0
                && copier.load(copies).stream()
                        .limit(unseen)
                        .anyMatch(copy -> copy.email().recipient().equals(recipient)
                                || (repairs && copy.firstId().equals(original.firstId())));
    }

    /** Whether the email is a copy, and its original or another email of its family could still be sent in its place. */
    public boolean hasContentsElsewhere(UUID id) {
        try {
            return inTransaction(copier -> {
                Lineage email = copier.load(id);
                Set<UUID> others = new HashSet<>(email.familyIds());
                email.originalId().ifPresent(others::add);
                others.remove(id);
                return copier.load(others).stream().anyMatch(other -> copier.hasContents(other.email()));
            });
        } catch (ResendRefusedException e) {
            return false;
        }
    }

    /**
     * Returns why {@link #resendAll} would skip some of these selected emails, if it leaves out those that may have arrived.
     *
     * @param emails at most {@link #MOST_CHECKED}
     */
    public Map<UUID, ResendRefusal> check(LossSelection selection, List<EmailOutline> emails) {
        List<UUID> oldestFirst = emails.stream()
                .sorted(Comparator.comparingLong(EmailOutline::seq))
                .map(EmailOutline::id)
                .toList();
        Map<UUID, ResendRefusal> skipped = new HashMap<>();
        for (List<UUID> ids : Portions.ofSize(oldestFirst, BATCH)) {
            skipped.putAll(inTransaction(copier -> {
                ResendBatch batch = new ResendBatch(copier, selection, false, ids);
                batch.plan();
                return batch.skipped();
            }));
        }
        return skipped;
    }

    /**
     * Queues a copy of each selected email. It works from the oldest, in short transactions, so calling it again after a crash
     * finishes the job.
     *
     * @param takesPossibleArrivals whether to include those that may have arrived
     */
    public LossReport resendAll(LossSelection selection, boolean takesPossibleArrivals, BulkCursor cursor) {
        operator.requireMayChange();
        UUID entry = cursor.logEntry();
        AtomicInteger queued = new AtomicInteger();
        Map<ResendRefusal, Integer> skipped = new EnumMap<>(ResendRefusal.class);
        selection.forEachOldestFirst(transactions, cursor, BATCH, ids -> {
            Map<UUID, ResendRefusal> refused = new HashMap<>();
            ResendBatch batch;
            do {
                batch = runBatch(copier -> new ResendBatch(copier, selection, takesPossibleArrivals, ids), entry);
                queued.addAndGet(batch.resent());
                refused.putAll(batch.skipped());
            } while (batch.isFull());
            refused.values().forEach(why -> skipped.merge(why, 1, Integer::sum));
        });
        return new LossReport(queued.get(), skipped);
    }

    private ResendBatch runBatch(Function<Copier, ResendBatch> newBatch, UUID entry) {
        for (int tries = 1; ; tries++) {
            try {
                return inTransaction(copier -> {
                    ResendBatch batch = newBatch.apply(copier);
                    batch.run();
                    if (batch.resent() > 0) {
                        copier.store().log(entry, operator.name(), LoggedAction.COPIED, batch.resent());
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

    private <R> R inTransaction(Function<Copier, R> work) {
        return transactions.resending((repository, service) -> work.apply(Copier.open(repository, service, preview)));
    }
}
