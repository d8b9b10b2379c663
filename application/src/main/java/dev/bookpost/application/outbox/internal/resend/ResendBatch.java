package dev.bookpost.application.outbox.internal.resend;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusal;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusedException;
import java.time.Instant;
import java.util.ArrayList;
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

    /** The emails that this batch must account for: those that match the filter and have no copy. */
    private final Set<UUID> candidates;

    /** For each conversation, the sequence number from which all its emails are {@link #known}. */
    private final Map<Conversation, Long> readFrom = new LinkedHashMap<>();

    private final Set<UUID> known = new HashSet<>();

    /** The known emails that are undelivered and match the filter. */
    private final Map<UUID, TrackedMail> selected = new HashMap<>();

    private final List<Copier.Approved> approved = new ArrayList<>();
    private final Map<UUID, ResendRefusal> skipped = new HashMap<>();

    /** Finds the conversations of these undelivered emails, without locking anything. */
    ResendBatch(Copier copier, ResendSelection selection, List<UUID> undelivered) {
        this.copier = copier;
        candidates = selection.matching(copier.desk(), undelivered).stream()
                .map(TrackedMail::id)
                .collect(Collectors.toSet());
        for (Lineage candidate : copier.load(candidates).reversed()) {
            readFrom.merge(Conversation.of(candidate), candidate.firstSeq(), Math::min);
            known.addAll(candidate.familyIds());
        }
        readFrom.replaceAll(this::readConversation);
        copier.store()
                .linksFrom(known)
                .forEach(link -> known.add(link.copyId())); // they may be in a group of their own
        selection.matching(copier.desk(), known).stream()
                .filter(email -> email.bounce() != null || email.reason() == Reason.SUPPRESSED)
                .forEach(email -> selected.put(email.id(), email));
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
        if (selected.isEmpty()) {
            return;
        }
        Map<Conversation, List<Lineage>> byConversation =
                copier.load(known).stream().sorted(NEWEST_FIRST).collect(Collectors.groupingBy(Conversation::of));
        Set<UUID> complaints = copier.store().withComplaint(selected.keySet());
        Instant now = copier.store().now();
        readFrom.forEach((conversation, fromSeq) ->
                approved.addAll(choose(byConversation.getOrDefault(conversation, List.of()), fromSeq, complaints, now)
                        .reversed()));
    }

    /** Takes a conversation, and returns those of its emails that can be resent. Both are newest first. */
    private List<Copier.Approved> choose(List<Lineage> conversation, long fromSeq, Set<UUID> complaints, Instant now) {
        List<Copier.Approved> chosen = new ArrayList<>();
        Set<UUID> families = new HashSet<>();
        boolean isBlocked = false;
        for (Lineage each : conversation) {
            boolean standsForFamily = families.add(each.firstId());
            boolean isSuperseded = isBlocked || !each.isNewestOfFamily() || each.firstSeq() < fromSeq;
            Optional<Copier.Approved> copy = judge(each, isSuperseded, complaints.contains(each.id()));
            copy.ifPresent(chosen::add);
            isBlocked |=
                    standsForFamily && copy.isEmpty() && !each.email().dueAt().isAfter(now);
        }
        return chosen;
    }

    private Optional<Copier.Approved> judge(Lineage each, boolean isSuperseded, boolean hasComplaint) {
        boolean isCandidate = candidates.contains(each.id());
        if (!selected.containsKey(each.id()) || !each.copyIds().isEmpty() || (isSuperseded && !isCandidate)) {
            return Optional.empty();
        }
        try {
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
     * Locks the emails and queues the copies. A second operator waits for the locks, and then finds that the emails have copies.
     *
     * @throws ResendRefusedException if a conversation or its contents changed meanwhile. Roll back, and try again
     */
    void run() {
        if (selected.isEmpty()) {
            return;
        }
        Set<UUID> locked = copier.lock(List.copyOf(selected.values()));
        selected.keySet().retainAll(locked);
        candidates.stream()
                .filter(id -> !locked.contains(id))
                .forEach(id -> skipped.put(id, ResendRefusal.STILL_QUEUED));
        plan();
        if (!approved.isEmpty()) {
            known.addAll(copier.queue(approved));
            // No lock keeps an application from enqueueing a cancellation between the decision and the copy.
            approved.stream()
                    .map(each -> Conversation.of(each.original()))
                    .distinct()
                    .forEach(conversation -> ResendRefusal.SUPERSEDED.throwIf(
                            !known.containsAll(newestIn(conversation, requireNonNull(readFrom.get(conversation))))));
        }
    }

    /** Returns the originals that are copied. Later emails of the candidates' conversations are among them. */
    List<TrackedMail> resent() {
        return approved.stream().map(each -> each.original().email()).toList();
    }

    /** Returns why candidates are not copied. */
    Map<UUID, ResendRefusal> skipped() {
        return skipped;
    }
}
