package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.Reason;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The dead and the undelivered emails that nobody has closed yet, however old they are. Both lists have the largest group first.
 *
 * @param isCut whether there may be older undelivered emails, which are not counted
 */
@NullMarked
public record OpenLosses(List<Group<Reason>> dead, List<Group<LossCause>> undelivered, boolean isCut) {

    public static final OpenLosses NONE = new OpenLosses(List.of(), List.of(), false);

    /** Three mistyped addresses can be most of a quiet hour's emails. That is worth a day's attention, but not a month's. */
    private static final int MANY_MAILBOXES = 10;

    /**
     * The emails that were lost for one cause.
     *
     * @param uncertain how many of them are dead after an attempt without a reply
     * @param possibleArrivals how many of them are dead and may have arrived
     * @param isRecent whether the latest was lost in the {@linkplain Headline#PERIOD last day}
     * @param isSerious whether the cause is not the recipients' own mailboxes, or has hit so many of those that it is probably ours
     */
    public record Group<C>(
            C cause,
            int emails,
            int uncertain,
            int possibleArrivals,
            Instant latest,
            boolean isRecent,
            boolean isSerious) {}

    private record Loss<C>(UUID id, C cause, Instant at) {}

    /** Takes all open undelivered emails, and the start of the last day. */
    public static OpenLosses read(ProblemRepository problems, UndeliveredList found, Instant dayStart) {
        LostEmails lost = LostEmails.of(problems, problems.deadAfter(Instant.EPOCH), List.of(), found.emails());
        List<MailboxLoss> toMailboxes = lost.mailboxLosses();
        Set<UUID> routine = MailboxLoss.areWidespread(toMailboxes, MANY_MAILBOXES, problems)
                ? Set.of()
                : toMailboxes.stream().map(MailboxLoss::id).collect(Collectors.toSet());
        return new OpenLosses(
                group(
                        lost.deaths().stream().map(death -> new Loss<>(death.id(), death.reason(), death.at())),
                        lost.uncertainDeaths(problems),
                        lost.possibleArrivals(problems),
                        routine,
                        dayStart),
                group(
                        lost.undelivered().stream().map(email -> new Loss<>(email.id(), email.cause(), email.at())),
                        Set.of(),
                        Set.of(),
                        routine,
                        dayStart),
                found.isCut());
    }

    private static <C> List<Group<C>> group(
            Stream<Loss<C>> losses,
            Set<UUID> uncertain,
            Set<UUID> possibleArrivals,
            Set<UUID> routine,
            Instant dayStart) {
        return losses
                .collect(Collectors.groupingBy(Loss::cause, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(alike -> {
                    Instant latest = Collections.max(alike, Comparator.comparing(Loss::at))
                            .at();
                    return new Group<>(
                            alike.getFirst().cause(),
                            alike.size(),
                            count(alike, uncertain),
                            count(alike, possibleArrivals),
                            latest,
                            latest.isAfter(dayStart),
                            !alike.stream().map(Loss::id).allMatch(routine::contains));
                })
                .sorted(Comparator.comparingInt(group -> -group.emails()))
                .toList();
    }

    private static <C> int count(List<Loss<C>> losses, Set<UUID> among) {
        return (int) losses.stream().map(Loss::id).filter(among::contains).count();
    }

    /** Counts the undelivered emails. */
    public int undeliveredCount() {
        return undelivered.stream().mapToInt(Group::emails).sum();
    }

    /** Whether any of them needs attention, however old it is. */
    public boolean includeSerious() {
        return Stream.concat(dead.stream(), undelivered.stream()).anyMatch(Group::isSerious);
    }
}
