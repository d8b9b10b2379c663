package dev.bookpost.domain.outbox.internal.desk;

import dev.bookpost.domain.outbox.EmailQuery;
import dev.bookpost.domain.outbox.OperatorRepository;
import dev.bookpost.domain.outbox.internal.health.UndeliveredList;
import dev.bookpost.domain.outbox.internal.replies.SuppressedAddress;
import dev.bookpost.domain.outbox.internal.resend.EmailOutline;
import dev.bookpost.domain.outbox.internal.resend.LossRepository;
import dev.bookpost.domain.outbox.internal.resend.LossStatus;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import dev.bookpost.domain.outbox.internal.restore.DetectedRestore;
import dev.bookpost.domain.outbox.internal.restore.RestoreRepository;
import dev.bookpost.domain.outbox.internal.restore.RestoreSigns;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Answers for someone else's store, which has only the released methods of {@link OperatorRepository}. It knows of no losses, copies or restores. */
public record StandInDesk(OperatorRepository desk)
        implements InternalDesk, SuppressionRepository, LossRepository, RestoreRepository {

    @Override
    public List<UUID> withEndedLease() {
        return List.of();
    }

    @Override
    public List<List<UUID>> inPortions(List<UUID> ids) {
        return List.of(ids);
    }

    @Override
    public boolean isPaused() {
        return desk.stats().paused();
    }

    @Override
    public int emailCountOfLogEntry(UUID entry) {
        return 0;
    }

    @Override
    public SuppressionRepository suppressions() {
        return this;
    }

    @Override
    public LossRepository losses() {
        return this;
    }

    @Override
    public Optional<ResendRepository> resends() {
        return Optional.empty();
    }

    @Override
    public List<SuppressedAddress> among(Collection<String> addresses) {
        return List.of();
    }

    @Override
    public List<String> unblockable(Instant since, Instant upTo, String afterAddress, int limit) {
        return List.of();
    }

    @Override
    public void lift(List<String> addresses) {} // none is unblockable

    @Override
    public int liftRefusals(Collection<UUID> emailIds) {
        return 0;
    }

    @Override
    public Map<UUID, LossStatus> statusOf(Collection<UUID> ids) {
        return Map.of();
    }

    @Override
    public Map<UUID, OutlineWithStatus> outlinesOf(Collection<UUID> ids) {
        return Map.of();
    }

    @Override
    public Set<UUID> repairedAmong(List<UUID> ids) {
        return Set.of();
    }

    @Override
    public List<Candidate> candidates(EmailQuery query, LossRepository.Order order, int limit) {
        return List.of();
    }

    @Override
    public UndeliveredList openAfter(Instant time, int limit) {
        return UndeliveredList.EMPTY;
    }

    @Override
    public List<UUID> latestCandidates(int limit) {
        return List.of();
    }

    @Override
    public void markSettled(Collection<UUID> ids) {} // there are no candidates

    @Override
    public boolean hasBounces() {
        return false;
    }

    @Override
    public List<LossRepository.DeadEmail> latestDead(int limit) {
        return List.of();
    }

    @Override
    public Set<UUID> withLaterOfSameReference(List<EmailOutline> emails) {
        return Set.of();
    }

    @Override
    public void dismiss(Collection<UUID> ids) {
        throw new UnsupportedOperationException("This store has no losses to dismiss");
    }

    @Override
    public RestoreRepository restores() {
        return this;
    }

    @Override
    public List<String> conflictingSchemas() {
        return List.of();
    }

    @Override
    public RestoreSigns signs() {
        return RestoreSigns.NONE;
    }

    @Override
    public void lock() {} // there is no restore to record

    @Override
    public int record(DetectedRestore restore) {
        throw new UnsupportedOperationException("This store cannot record a restore");
    }

    @Override
    public Optional<SetAside> setAside() {
        return Optional.empty();
    }

    @Override
    public Set<UUID> setAsideAmong(List<UUID> ids) {
        return Set.of();
    }

    @Override
    public Map<String, Long> lastReplacingIn(Set<String> groups) {
        return Map.of();
    }
}
