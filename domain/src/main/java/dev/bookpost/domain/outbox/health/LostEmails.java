package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.health.ProblemRepository.Death;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The individual emails that were lost in some period, in any way. {@link Losses} sums them up.
 *
 * @param unknownAddresses the recipient of each email that died because its address or domain does not exist, if the store can tell
 * @param rollbacks when emails died because their transaction rolled back. They are no losses, and nothing else here counts them
 */
@NullMarked
public record LostEmails(
        List<Death> deaths,
        Map<UUID, String> unknownAddresses,
        List<Instant> expiries,
        List<UndeliveredEmail> undelivered,
        List<Instant> rollbacks) {

    /** Reads the losses that were recorded after this time. */
    public static LostEmails after(ProblemRepository problems, Instant time) {
        return after(problems, time, problems.undeliveredAfter(time));
    }

    static LostEmails after(ProblemRepository problems, Instant time, UndeliveredList undelivered) {
        return of(problems, problems.deadAfter(time), problems.expiredAfter(time), undelivered.emails());
    }

    static LostEmails of(
            ProblemRepository problems, List<Death> dead, List<Instant> expiries, List<UndeliveredEmail> undelivered) {
        List<Death> deaths = dead.stream().filter(Death::isLoss).toList();
        List<UUID> ids = Stream.concat(
                        deaths.stream()
                                .filter(death -> death.reason() == Reason.NO_SUCH_ADDRESS)
                                .map(Death::id),
                        UnknownDomains.among(deaths, problems).stream())
                .toList();
        Map<UUID, String> addresses = ids.isEmpty() ? Map.of() : problems.recipientsOfDead(ids);
        return new LostEmails(
                deaths,
                addresses,
                expiries,
                undelivered,
                dead.stream().filter(death -> !death.isLoss()).map(Death::at).toList());
    }

    /** Leaves out the losses that were recorded after this time. */
    public LostEmails upTo(Instant time) {
        return new LostEmails(
                deaths.stream().filter(death -> !death.at().isAfter(time)).toList(),
                unknownAddresses,
                expiries.stream().filter(at -> !at.isAfter(time)).toList(),
                undelivered.stream().filter(email -> !email.at().isAfter(time)).toList(),
                rollbacks.stream().filter(at -> !at.isAfter(time)).toList());
    }

    /** Returns the dead emails that had an attempt without a reply. */
    Set<UUID> uncertainDeaths(ProblemRepository problems) {
        return deaths.isEmpty()
                ? Set.of()
                : problems.uncertainAmongDead(deaths.stream().map(Death::id).toList());
    }

    /** Returns the dead emails that may have arrived. */
    Set<UUID> possibleArrivals(ProblemRepository problems) {
        return deaths.isEmpty()
                ? Set.of()
                : problems.possibleArrivalsAmongDead(
                        deaths.stream().map(Death::id).toList());
    }

    /** Returns the losses that concern only their own mailbox. */
    public List<MailboxLoss> mailboxLosses() {
        return Stream.concat(
                        deaths.stream()
                                .filter(this::isMailboxProblem)
                                .map(death -> new MailboxLoss(
                                        death.id(),
                                        unknownAddresses.getOrDefault(death.id(), ""),
                                        false,
                                        death.at(),
                                        death.at())),
                        undelivered.stream()
                                .filter(UndeliveredEmail::isMailboxProblem)
                                .map(email -> new MailboxLoss(
                                        email.id(),
                                        email.recipient(),
                                        email.type() == UndeliveredEmail.LossType.SUPPRESSED,
                                        email.finishedAt(),
                                        email.at())))
                .toList();
    }

    private boolean isMailboxProblem(Death death) {
        return death.reason() == Reason.NO_SUCH_ADDRESS || unknownAddresses.containsKey(death.id());
    }

    /** Returns the time of the latest loss that is not among the {@link #mailboxLosses}. */
    public Optional<Instant> latestSerious() {
        return Stream.of(
                        expiries.stream(),
                        deaths.stream()
                                .filter(death -> !isMailboxProblem(death))
                                .map(Death::at),
                        undelivered.stream()
                                .filter(email -> !email.isMailboxProblem())
                                .map(UndeliveredEmail::at))
                .flatMap(Function.identity())
                .max(Comparator.naturalOrder());
    }

    /** Returns the time of the latest loss of any kind. */
    public Optional<Instant> latest() {
        return Stream.concat(latestSerious().stream(), mailboxLosses().stream().map(MailboxLoss::at))
                .max(Comparator.naturalOrder());
    }
}
