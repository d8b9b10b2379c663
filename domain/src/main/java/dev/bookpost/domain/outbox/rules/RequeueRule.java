package dev.bookpost.domain.outbox.rules;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.restore.RestoreRepository;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadMail;
import dev.bookpost.domain.outbox.store.OperatorRepository.Objection;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a dead email can be requeued. The stores only supply the facts, and pages and actions only read the result.
 *
 * <p>Suppose that an operator queues two copies of Ann's bounced receipt. The second is sent, and then the first dies. Requeueing
 * it would give Ann two receipts, so it is superseded. So is a confirmation that died before the cancellation in its group was
 * enqueued. An email is also refused if it has expired, or if its address is suppressed.
 *
 * <p>A restore sets aside a whole group, and leaves next week's reminder queued. Neither has replaced the group's first email, and
 * nor has one that was discarded or withdrawn. Only other later emails supersede one that is set aside.
 */
@NullMarked
public final class RequeueRule {
    /** Starts the name of a group that resent emails were given, because their own had a later email that was not due. */
    public static final String RESENT_GROUP = "bookpost-resent:";

    /**
     * What a store's query finds about one dead email.
     *
     * @param hasLaterEmail whether its group has a later email. The same message to another recipient does not count
     */
    public record Facts(
            UUID id,
            long seq,
            @Nullable Instant expiresAt,
            Instant now,
            @Nullable String group,
            boolean hasLaterEmail,
            boolean isSuppressed) {}

    private RequeueRule() {}

    /**
     * Gives each email its objection, for {@link OperatorRepository#findDead}.
     *
     * @param filter an operator who selects {@code NO_SUCH_ADDRESS} says that the addresses exist, so none counts as suppressed
     * @param followedOnlyByStopped returns those of the emails whose later ones are, like them, over the limit per recipient
     */
    public static List<DeadMail> judge(
            List<Facts> emails,
            DeadFilter filter,
            OperatorRepository repository,
            Function<List<UUID>, Set<UUID>> followedOnlyByStopped) {
        List<UUID> followed =
                emails.stream().filter(Facts::hasLaterEmail).map(Facts::id).toList();
        Set<UUID> superseded = new HashSet<>(followed);
        superseded.removeAll(followedOnlyByStopped.apply(followed));
        emails.stream().filter(email -> hasLeftGroup(email.group())).forEach(email -> superseded.add(email.id()));
        superseded.removeAll(setAsideAndNotReplaced(
                emails.stream().filter(email -> superseded.contains(email.id())).toList(), repository.restores()));
        superseded.addAll(
                repository.losses().repairedAmong(emails.stream().map(Facts::id).toList()));
        return emails.stream()
                .map(email -> new DeadMail(
                        email.id(),
                        email.seq(),
                        objection(
                                email.expiresAt(),
                                email.now(),
                                superseded.contains(email.id()),
                                email.isSuppressed() && filter.query().reason() != Reason.NO_SUCH_ADDRESS)))
                .toList();
    }

    /** Takes emails that have a later one, and so have a group. */
    private static Set<UUID> setAsideAndNotReplaced(List<Facts> emails, RestoreRepository restores) {
        Set<UUID> ids = restores.setAsideAmong(emails.stream().map(Facts::id).toList());
        List<Facts> setAside =
                emails.stream().filter(email -> ids.contains(email.id())).toList();
        Map<String, Long> lastReplacing = restores.lastReplacingIn(
                setAside.stream().map(email -> requireNonNull(email.group())).collect(Collectors.toSet()));
        return setAside.stream()
                .filter(email -> !email.hasLaterEmail() || lastReplacing.getOrDefault(email.group(), 0L) < email.seq())
                .map(Facts::id)
                .collect(Collectors.toSet());
    }

    /** A copy that was given a {@link #RESENT_GROUP} has a later email, although its new group shows none. */
    private static boolean hasLeftGroup(@Nullable String group) {
        return group != null && group.startsWith(RESENT_GROUP);
    }

    /** Returns the first objection that applies. The test kit's outbox, which has no copies or limit per recipient, needs only this. */
    public static Optional<Objection> objection(
            @Nullable Instant expiresAt, Instant now, boolean isSuperseded, boolean isSuppressed) {
        if (expiresAt != null && expiresAt.isBefore(now)) {
            return Optional.of(Objection.EXPIRED);
        }
        if (isSuperseded) {
            return Optional.of(Objection.SUPERSEDED);
        }
        return isSuppressed ? Optional.of(Objection.SUPPRESSED) : Optional.empty();
    }

    /** Returns why the email cannot be requeued, if it is dead and cannot. */
    public static Optional<Objection> objectionTo(OperatorRepository repository, UUID id) {
        return repository.findDead(new DeadFilter(EmailQuery.ANY.among(List.of(id)), null), 0, 1).stream()
                .flatMap(dead -> dead.objection().stream())
                .findAny();
    }

    /**
     * Returns the emails that a bulk action must skip, and why. It also skips those that are over the limit per recipient, rolled back or
     * set aside, unless the operator chose exactly them: resending for another cause must not release a flood, or repeat a restored queue.
     *
     * @param emails those that the filter found
     * @param isPicked whether the operator chose each email
     */
    public static Map<UUID, ActionResult> skippedInBulk(
            OperatorRepository repository, List<DeadMail> emails, DeadFilter filter, boolean isPicked) {

        Map<UUID, ActionResult> skipped = new HashMap<>();
        emails.forEach(email -> email.objection().ifPresent(why -> skipped.put(email.id(), resultOf(why))));
        if (emails.isEmpty() || isPicked) {
            return skipped;
        }
        List<UUID> ids = emails.stream().map(DeadMail::id).toList();
        for (Reason unwanted : List.of(RecipientLimit.REASON, Reason.ROLLED_BACK)) {
            if (filter.query().reason() != unwanted) {
                repository
                        .findDead(new DeadFilter(EmailQuery.ANY.among(ids).withReason(unwanted), null), 0, ids.size())
                        .forEach(email -> skipped.put(email.id(), ActionResult.WRONG_STATE));
            }
        }
        if (filter.query().restored() == EmailQuery.Restored.ANY) {
            repository.restores().setAsideAmong(ids).forEach(id -> skipped.put(id, ActionResult.WRONG_STATE));
        }
        return skipped;
    }

    /**
     * Requeues one email, unless there is an objection.
     *
     * @param liftsSuppression whether the operator has confirmed that the address exists
     */
    public static ActionResult requeue(
            OperatorRepository repository, UUID id, boolean liftsSuppression, String operator) {
        return objectionTo(repository, id)
                .filter(objection -> !(objection == Objection.SUPPRESSED && liftsSuppression))
                .map(RequeueRule::resultOf)
                .orElseGet(
                        () -> resultOf(repository, id, repository.requeue(List.of(id), UUID.randomUUID(), operator)));
    }

    /** Takes how many emails an action on this one has changed. */
    public static ActionResult resultOf(OperatorRepository repository, UUID id, int changed) {
        if (changed > 0) {
            return ActionResult.DONE;
        }
        return repository.find(id).isPresent() ? ActionResult.WRONG_STATE : ActionResult.NOT_FOUND;
    }

    private static ActionResult resultOf(Objection objection) {
        return ActionResult.valueOf(objection.name());
    }
}
