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
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Makes the passes of a class that ends valid for next term's class, which has the same name. Their visits and dates stay as they are. */
@NullMarked
public record NextTerm(Transactions transactions, Clock clock) {
    /** An earlier class, and how many of its passes are not valid for the later one. */
    public record Offer(Resource earlier, int passes) {}

    /** Returns an offer for each namesake that ends before this class does. It reads nothing if there is none. */
    public List<Offer> offers(Member reader, Resource next, List<Resource> all) {
        Access.toRead(reader);
        List<Resource> earlier = ResourceNames.namesakes(next, all).stream()
                .filter(other -> endsBefore(other, next))
                .toList();
        return earlier.isEmpty()
                ? List.of()
                : transactions.call(tx -> earlier.stream()
                        .map(other -> new Offer(other, passes(tx, other, next).size()))
                        .filter(offer -> offer.passes() > 0)
                        .toList());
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
        return tx.passLedger()
                .validOnlyFor(
                        earlier.id(),
                        next.id(),
                        LocalDate.ofInstant(clock.instant(), next.ownRules().zone()));
    }
}
