package dev.bookpost.application.outbox.resend;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.operations.LossQueries;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.resend.EmailOutline;
import dev.bookpost.domain.outbox.resend.LossRepository;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The lost emails that Resend all would skip because they are out of date, such as a confirmation whose booking has been cancelled.
 *
 * <p>Overview reads this every few seconds, so only the latest losses are examined. A confirmation still checks its own.
 *
 * @param dead why each of the dead ones died
 * @param undelivered the cause of each of the others
 */
@NullMarked
public record OutdatedLosses(Map<UUID, LossQueries.DeadCause> dead, Map<UUID, LossCause> undelivered) {

    private static final int MOST_DEAD = 500;

    /** Checking an undelivered email loads its contents. */
    private static final int MOST_UNDELIVERED = 25;

    public static OutdatedLosses read(Operations operations, ResendEmailsUseCase resends) {
        return new OutdatedLosses(
                operations.transactions().manage(OutdatedLosses::readDead), readUndelivered(operations, resends));
    }

    private static Map<UUID, LossQueries.DeadCause> readDead(OperatorRepository repository) {
        Map<UUID, LossQueries.DeadCause> causes = repository.losses().latestDead(MOST_DEAD).stream()
                .collect(Collectors.toMap(LossRepository.DeadEmail::id, LossQueries.DeadCause::of));
        if (!causes.isEmpty()) {
            causes.keySet()
                    .retainAll(repository
                            .findDead(
                                    new OperatorRepository.DeadFilter(
                                            EmailQuery.ANY.among(List.copyOf(causes.keySet())), null),
                                    0,
                                    MOST_DEAD)
                            .stream()
                            .filter(email ->
                                    email.objection().equals(Optional.of(OperatorRepository.Objection.SUPERSEDED)))
                            .map(OperatorRepository.DeadMail::id)
                            .collect(Collectors.toSet()));
        }
        return causes;
    }

    private static Map<UUID, LossCause> readUndelivered(Operations operations, ResendEmailsUseCase resends) {
        Map<UUID, LossRepository.OutlineWithStatus> latest = operations
                .transactions()
                .manage(repository -> {
                    LossRepository losses = repository.losses();
                    return losses.outlinesOf(losses.latestCandidates(MOST_UNDELIVERED));
                });
        // Without a group, nothing says that two emails are about the same thing.
        List<EmailOutline> grouped = latest.values().stream()
                .filter(each -> each.status().isOpen() && each.email().group() != null)
                .map(LossRepository.OutlineWithStatus::email)
                .toList();
        if (grouped.isEmpty()) {
            return Map.of();
        }
        try {
            return resends
                    .check(new LossSelection(EmailQuery.ANY, null, LossFilter.ANY, operations.now()), grouped)
                    .entrySet()
                    .stream()
                    .filter(skipped -> skipped.getValue() == ResendRefusal.OUTDATED
                            || skipped.getValue() == ResendRefusal.SUPERSEDED)
                    .collect(Collectors.toMap(
                            Map.Entry::getKey,
                            skipped -> requireNonNull(requireNonNull(latest.get(skipped.getKey()))
                                            .status()
                                            .loss())
                                    .cause()));
        } catch (ResendRefusedException mayNotReadContents) {
            return Map.of();
        }
    }

    /** Counts those that died for this cause. */
    public int count(LossQueries.DeadCause cause) {
        return Collections.frequency(dead.values(), cause);
    }

    /** Counts those that are undelivered for this cause. */
    public int count(LossCause cause) {
        return Collections.frequency(undelivered.values(), cause);
    }
}
