package dev.bookpost.application.outbox.resend;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.resend.LossSelection.Selected;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.store.Portions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One transaction of Resend all. It makes sure that no email follows a later one of its group.
 *
 * <p>Suppose that Ann's confirmation and its cancellation both bounced. They are copied together and in that order, even if only the
 * first is among the candidates. Had the cancellation arrived, the confirmation would be skipped. So each conversation, which is one group's emails
 * to one recipient, is read from the newest backwards, and the first email that is due and is not resent blocks all before it.
 */
@NullMarked
final class ResendBatch {

    /** How many of a conversation's newest emails are read. Older ones are skipped, which bounds the transaction. */
    private static final int MAX_CONVERSATION = 1_000;

    /** Likewise, the older ones are skipped once a conversation's copies have this size. */
    private static final long MAX_CONVERSATION_BYTES = 2L * Portions.MAX_BYTES;

    private static final Comparator<Lineage> NEWEST_FIRST = Comparator.comparingLong(Lineage::firstSeq)
            .thenComparingLong(each -> each.email().seq())
            .reversed();

    /** An email without a group forms a conversation only with its own copies. */
    private record Conversation(
            @Nullable String group, @Nullable UUID ungroupedId, String recipient) {
        static Conversation of(Lineage each) {
            return new Conversation(
                    each.group(),
                    each.group() == null ? each.firstId() : null,
                    each.email().recipient());
        }
    }

    private final Copier copier;
    private final LossSelection selection;
    private final boolean takesPossibleArrivals;

    /** The emails that this batch must account for: the selected ones among those that it was given. */
    private final Set<UUID> candidates;

    /** For each conversation, the sequence number from which all its emails are {@link #known}. */
    private final Map<Conversation, Long> readFrom = new LinkedHashMap<>();

    private final Set<UUID> known = new HashSet<>();

    /** The known emails that are selected. */
    private Map<UUID, Selected> selected;

    /** Whether conversations were left for another transaction, because this one is large enough. */
    private boolean isFull;

    private final List<Copier.Approved> approved = new ArrayList<>();
    private final Map<UUID, ResendRefusal> skipped = new HashMap<>();

    /** Finds the conversations of these undelivered emails, without locking anything. */
    ResendBatch(Copier copier, LossSelection selection, boolean takesPossibleArrivals, List<UUID> undelivered) {
        this.copier = copier;
        this.selection = selection;
        this.takesPossibleArrivals = takesPossibleArrivals;
        selected = selectedAmong(undelivered);
        candidates = Set.copyOf(selected.keySet());
        for (Lineage candidate : copier.load(candidates).reversed()) {
            readFrom.merge(Conversation.of(candidate), candidate.firstSeq(), Math::min);
            known.addAll(candidate.familyIds());
        }
        readFrom.replaceAll(this::readConversation);
        copier.store()
                .linksFrom(known)
                .forEach(link -> known.add(link.copyId())); // they may be in a group of their own
        selected.putAll(selectedAmong(
                known.stream().filter(id -> !candidates.contains(id)).toList()));
    }

    private Map<UUID, Selected> selectedAmong(Collection<UUID> ids) {
        return selection.matching(copier.repository(), ids).stream()
                .collect(Collectors.toMap(each -> each.email().id(), each -> each));
    }

    /** Adds a conversation to the known emails, and returns how far back it was read. */
    private long readConversation(Conversation conversation, long fromSeq) {
        List<UUID> ids = newestIn(conversation, fromSeq);
        known.addAll(ids);
        return ids.size() < MAX_CONVERSATION
                ? fromSeq
                : copier.load(ids.getLast()).email().seq();
    }

    private List<UUID> newestIn(Conversation conversation, long fromSeq) {
        return conversation.group() == null
                ? List.of()
                : copier.store()
                        .newestInGroup(conversation.group(), conversation.recipient(), fromSeq, MAX_CONVERSATION);
    }

    /** Decides what would be resent, and changes nothing. */
    void plan() {
        plan(Long.MAX_VALUE);
    }

    private void plan(long maxBytes) {
        if (selected.isEmpty()) {
            return;
        }
        Map<Conversation, List<Lineage>> byConversation = copier.load(known).stream()
                .filter(each -> !each.isDiscardedCopy())
                .sorted(NEWEST_FIRST)
                .collect(Collectors.groupingBy(Conversation::of));
        Set<UUID> complaints = copier.store().withComplaint(selected.keySet());
        Instant now = copier.store().now();
        readFrom.forEach((conversation, fromSeq) -> {
            isFull = approved.stream().mapToLong(Copier.Approved::bytes).sum() > maxBytes;
            if (!isFull) {
                approved.addAll(choose(byConversation.getOrDefault(conversation, List.of()), fromSeq, complaints, now)
                        .reversed());
            }
        });
    }

    /** Takes a conversation, and returns those of its emails that can be resent. Both are newest first. */
    private List<Copier.Approved> choose(List<Lineage> conversation, long fromSeq, Set<UUID> complaints, Instant now) {
        List<Copier.Approved> chosen = new ArrayList<>();
        Set<UUID> families = new HashSet<>();
        boolean isBlocked = false;
        long bytes = 0;
        for (Lineage each : conversation) {
            boolean standsForFamily = families.add(each.firstId());
            boolean isSuperseded = isBlocked || each.firstSeq() < fromSeq || bytes > MAX_CONVERSATION_BYTES;
            Optional<Copier.Approved> copy = judge(each, isSuperseded, complaints.contains(each.id()));
            copy.ifPresent(chosen::add);
            bytes += copy.map(Copier.Approved::bytes).orElse(0);
            isBlocked |=
                    standsForFamily && copy.isEmpty() && !each.email().dueAt().isAfter(now);
        }
        return chosen;
    }

    private Optional<Copier.Approved> judge(Lineage each, boolean isSuperseded, boolean hasComplaint) {
        boolean isCandidate = candidates.contains(each.id());
        Selected loss = selected.get(each.id());
        if (loss == null || (isSuperseded && !isCandidate)) {
            return Optional.empty();
        }
        try {
            ResendRefusal.SIDE_COPY.throwIf(each.isSideCopy());
            ResendRefusal.MAY_HAVE_ARRIVED.throwIf(loss.mayHaveArrived() && !takesPossibleArrivals);
            ResendRefusal.COMPLAINT.throwIf(hasComplaint);
            Copier.Approved copy = copier.check(each, null);
            ResendRefusal.SUPERSEDED.throwIf(isSuperseded); // last, because the other reasons say what to fix
            return Optional.of(copy);
        } catch (ResendRefusedException e) {
            if (isCandidate) {
                skipped.put(each.id(), e.reason());
            }
            return Optional.empty();
        }
    }

    /**
     * Locks the emails and queues the copies. A second operator waits for the locks, and then finds that the emails are no longer open.
     *
     * @throws ResendRefusedException if a conversation or its contents changed meanwhile. Roll back, and try again
     */
    void run() {
        if (selected.isEmpty()) {
            return;
        }
        Set<UUID> locked =
                copier.lock(selected.values().stream().map(Selected::email).toList());
        selected = selectedAmong(selected.keySet());
        candidates.stream()
                .filter(id -> selected.containsKey(id) && !locked.contains(id))
                .forEach(id -> skipped.put(id, ResendRefusal.STILL_QUEUED));
        selected.keySet().retainAll(locked);
        plan(Portions.MAX_BYTES);
        if (!approved.isEmpty()) {
            known.addAll(copier.queue(approved, Copier.Purpose.BULK_REPAIR));
            // No lock keeps an application from enqueueing a cancellation between the decision and the copy.
            approved.stream()
                    .map(each -> Conversation.of(each.original()))
                    .distinct()
                    .forEach(conversation -> ResendRefusal.SUPERSEDED.throwIf(
                            !known.containsAll(newestIn(conversation, requireNonNull(readFrom.get(conversation))))));
        }
    }

    /** Counts the copies. Later emails of the candidates' conversations are among their originals. */
    int resent() {
        return approved.size();
    }

    /** Whether the same emails need another batch. */
    boolean isFull() {
        return isFull;
    }

    /** Returns why candidates are not copied. */
    Map<UUID, ResendRefusal> skipped() {
        return skipped;
    }
}
