package dev.bookpost.bootstrap;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadMail;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options of {@code outbox requeue} and {@code outbox discard}: one email, or the dead emails that match. */
@NullMarked
final class EmailSelection {

    @Parameters(paramLabel = "ID", arity = "0..1", description = "ID of a single email.")
    @Nullable
    UUID id;

    @Option(names = "--all", description = "Select all dead emails.")
    boolean all;

    @Option(names = "--kind", description = "Kind of email, such as booking-confirmed.")
    @Nullable
    String kind;

    @Option(names = "--reason", description = "Why the email is dead: ${COMPLETION-CANDIDATES}.")
    @Nullable
    Reason reason;

    @Option(
            names = "--dead-before",
            description = "Select emails that died before a time, such as 2027-03-14T02:30:00Z.")
    @Nullable
    Instant deadBefore;

    @Option(names = "--limit", description = "Select at most this many, oldest first.")
    @Nullable
    Integer limit;

    @Mixin
    Confirmation confirmation = new Confirmation();

    @Spec(Spec.Target.MIXEE)
    @Nullable
    CommandSpec command;

    void validate() {
        boolean filtered = all || kind != null || reason != null || deadBefore != null;
        if ((id != null) == (filtered || confirmation.dryRun)) {
            throw usage("Give either an ID, or --all, --kind, --reason or --dead-before.");
        }
        if (limit != null && (id != null || limit < 1)) {
            throw usage("--limit must be 1 or more and cannot be combined with an ID.");
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(Objects.requireNonNull(command).commandLine(), message);
    }

    DeadFilter filter(OperatorRepository desk) {
        // Emails that die while the operator is being asked were not counted, so they must be left alone.
        Instant now = desk.now();
        Instant before = deadBefore != null && deadBefore.isBefore(now) ? deadBefore : now;
        DeadFilter matching = new DeadFilter(EmailQuery.ANY.ofKind(kind).withReason(reason), before);
        if (limit == null) {
            return matching;
        }
        List<UUID> oldest =
                desk.findDead(matching, 0, limit).stream().map(DeadMail::id).toList();
        return new DeadFilter(matching.query().among(oldest), before);
    }
}
