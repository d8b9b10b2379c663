package dev.bookpost.application.studio.pass;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.ResourceNames;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Makes the passes of a class that ends valid for next term's class, which has the same name. Their visits and dates stay as they are. */
@NullMarked
public record NextTerm(Transactions transactions, Clock clock) {
    /**
     * An earlier class, and what keeps its passes from paying for the later one.
     *
     * @param passes how many are not valid for the later class
     * @param start the day of the later class's first session from today on
     * @param endingEarly the holder of each pass that has visits left and ends before that day, whether or not it has been carried
     */
    public record Offer(Resource earlier, int passes, LocalDate start, List<Member> endingEarly) {}

    /** Returns an offer for each namesake that ends before this class does. It reads nothing if there is none. */
    public List<Offer> offers(Member reader, Resource next, List<Resource> all) {
        Access.toRead(reader);
        List<Resource> earlier = ResourceNames.namesakes(next, all).stream()
                .filter(other -> endsBefore(other, next))
                .toList();
        return earlier.isEmpty()
                ? List.of()
                : transactions.call(tx -> earlier.stream()
                        .map(other -> offer(tx, other, next))
                        .filter(offer ->
                                offer.passes() > 0 || !offer.endingEarly().isEmpty())
                        .toList());
    }

    private Offer offer(Transaction tx, Resource earlier, Resource next) {
        List<Pass> passes = tx.passLedger().naming(earlier.id(), today(next));
        LocalDate start = start(next);
        List<UUID> holders = passes.stream()
                .filter(pass -> pass.remaining() > 0 && pass.hasEnded(start))
                .map(Pass::memberId)
                .toList();
        Map<UUID, Member> members =
                holders.isEmpty() ? Map.of() : tx.directory().byId(holders);
        return new Offer(
                earlier,
                lacking(passes, next).size(),
                start,
                holders.stream()
                        .flatMap(id -> Stream.ofNullable(members.get(id)))
                        .sorted(Comparator.comparing(Member::name))
                        .toList());
    }

    private LocalDate start(Resource next) {
        LocalDate first = next.ownRules().days().startingFrom(today(next));
        return first.datesUntil(first.plusWeeks(1))
                .filter(day -> !next.ownRules().scheduledOn(day).isEmpty())
                .findFirst()
                .orElse(first);
    }

    private static boolean endsBefore(Resource earlier, Resource next) {
        LocalDate last = earlier.ownRules().days().last();
        return !next.archived()
                && (last == null ? earlier.archived() : !next.ownRules().days().endsBefore(last.plusDays(1)));
    }

    /** Adds the next class to the earlier one's passes that have not ended. Doing it again changes nothing. */
    public void carryPasses(Member actor, UUID earlierId, UUID nextId) {
        Access.toRunDesk(actor);
        transactions.run(tx -> {
            Resource earlier = tx.resources().get(earlierId);
            Resource next = tx.resources().get(nextId);
            Set<UUID> holders =
                    passes(tx, earlier, next).stream().map(Pass::memberId).collect(Collectors.toSet());
            tx.members().lockAll(holders);
            // A pass may have been edited while its member was not locked yet.
            passes(tx, earlier, next).stream()
                    .filter(pass -> holders.contains(pass.memberId()))
                    .forEach(pass -> tx.passLedger().update(pass.alsoFor(nextId)));
        });
    }

    private List<Pass> passes(Transaction tx, Resource earlier, Resource next) {
        return lacking(tx.passLedger().naming(earlier.id(), today(next)), next);
    }

    private static List<Pass> lacking(List<Pass> passes, Resource next) {
        return passes.stream()
                .filter(pass -> !pass.resourceIds().contains(next.id()))
                .toList();
    }

    private LocalDate today(Resource next) {
        return LocalDate.ofInstant(clock.instant(), next.ownRules().zone());
    }
}
