package dev.bookpost.application.studio.pass;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Created;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.pass.PassLedger;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Typed;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Issues, edits, lists and revokes passes.
 *
 * <p>An edit cannot make a pass's total less than the visits that are already used or booked.
 */
@NullMarked
public record Passes(Transactions transactions) {
    private static final int FEW_VISITS = 2;
    private static final int FEW_DAYS = 14;
    /** A pass as staff enter it. Missing dates and resources mean no restriction. */
    public record NewPass(
            int visits,
            @Nullable String validFrom,
            @Nullable String validUntil,
            @Nullable List<UUID> resourceIds) {}
    /** A pass with its member. */
    public record Holding(Pass pass, Member member) {}

    private record CheckedTerms(
            int visits, @Nullable LocalDate from, @Nullable LocalDate until) {
        static CheckedTerms of(NewPass terms, int used) {
            Faults faults = new Faults();
            LocalDate from = faults.read("validFrom", terms.validFrom(), null, "fault.date", Typed::day);
            LocalDate until = faults.read("validUntil", terms.validUntil(), null, "fault.date", Typed::day);
            faults.unless(PassTerms.isValidCount(terms.visits()), "visits", "fault.visits")
                    .unless(terms.visits() >= used, "visits", "fault.visits.used|" + used)
                    .unless(PassTerms.isValidPeriod(from, until), "validUntil", "fault.end")
                    .refuse();
            return new CheckedTerms(terms.visits(), from, until);
        }
    }

    /** Issues a pass. Repeating a request with the same key returns the same pass, and another request is a conflict. */
    public Created<Pass> issue(Member actor, UUID memberId, NewPass request, String key) {
        Access.toRunDesk(actor);
        CheckedTerms terms = CheckedTerms.of(request, 0);
        List<UUID> resourceIds = requireNonNullElse(request.resourceIds(), List.of());
        // Half of the id comes from the key and half from the request, so a repeat is recognised even after an edit.
        // A stored pass can also have the whole of ofRequest as its id.
        UUID ofKey = UUID.nameUUIDFromBytes((memberId + key).getBytes(UTF_8));
        UUID ofRequest = UUID.nameUUIDFromBytes((memberId + key + request).getBytes(UTF_8));
        UUID id = new UUID(ofKey.getMostSignificantBits(), ofRequest.getLeastSignificantBits());
        return transactions.call(tx -> {
            tx.members().lockExisting(memberId);
            for (Pass earlier : tx.passes().of(memberId)) {
                if (earlier.id().equals(id) || earlier.id().equals(ofRequest)) {
                    return new Created<>(earlier, true);
                }
                if (earlier.id().getMostSignificantBits() == id.getMostSignificantBits()) {
                    throw new Refusal(Refusal.Code.IDEMPOTENCY_CONFLICT);
                }
            }
            checkResources(tx, resourceIds);
            tx.passes()
                    .add(new Pass(
                            id,
                            memberId,
                            terms.visits(),
                            terms.visits(),
                            terms.from(),
                            terms.until(),
                            resourceIds,
                            false));
            return new Created<>(find(tx, memberId, id), false);
        });
    }

    /**
     * Changes the visits, dates and resources of a pass, even one that has expired. Bookings already charged to it stay.
     *
     * @param change is given the stored pass, which nobody else changes meanwhile, and returns what staff entered
     */
    public Pass edit(Member actor, UUID memberId, UUID id, Function<Pass, NewPass> change) {
        Access.toRunDesk(actor);
        return transactions.call(tx -> {
            tx.members().lockExisting(memberId);
            Pass pass = find(tx, memberId, id);
            if (pass.revoked()) {
                throw Refusal.because(Refusal.Code.WRONG_STATE, "fault.pass.revoked");
            }
            int used = pass.visits() - pass.remaining();
            NewPass request = change.apply(pass);
            CheckedTerms terms = CheckedTerms.of(request, used);
            List<UUID> resourceIds = requireNonNullElse(request.resourceIds(), List.of());
            checkResources(tx, resourceIds);
            Pass edited = new Pass(
                    id,
                    memberId,
                    terms.visits(),
                    terms.visits() - used,
                    terms.from(),
                    terms.until(),
                    resourceIds,
                    false);
            tx.passLedger().update(edited);
            return edited;
        });
    }

    /** The list can contain null if it comes from JSON. */
    private static void checkResources(Transaction tx, List<UUID> ids) {
        if (!ids.stream()
                .distinct()
                .allMatch(id -> id != null && tx.resources().find(id).isPresent())) {
            throw new Refusal(Map.of("resourceIds", "fault.pass.resource"));
        }
    }

    private static Pass find(Transaction tx, UUID memberId, UUID id) {
        return tx.passes().of(memberId).stream()
                .filter(pass -> pass.id().equals(id))
                .findFirst()
                .orElseThrow(Refusal::notFound);
    }

    /** Returns the balances of these passes by id, for staff. */
    public Map<UUID, PassLedger.Balance> balances(Member reader, Collection<UUID> passIds, Instant now) {
        Access.toRead(reader);
        return passIds.isEmpty()
                ? Map.of()
                : transactions.call(tx -> tx.passLedger().balances(passIds, threshold(tx, now)));
    }

    /** Lists the passes with few visits or days left whose members have not renewed them. */
    public List<Holding> runningOut(Member reader, Instant now, int offset, int limit) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.passLedger().runningOut(threshold(tx, now), offset, limit).stream()
                .map(pass -> new Holding(pass, tx.members().get(pass.memberId())))
                .toList());
    }

    private static PassLedger.Threshold threshold(Transaction tx, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, tx.resources().studio().zone());
        return new PassLedger.Threshold(
                today, FEW_VISITS, today.plusDays(FEW_DAYS), now.minus(Duration.ofDays(FEW_DAYS)));
    }

    public List<Pass> of(Member reader, UUID memberId) {
        Access.toReadAbout(reader, memberId);
        return transactions.call(tx -> tx.passes().of(memberId));
    }
    /** Stops further use of a pass. Bookings already charged to it stay. */
    public void revoke(Member actor, UUID memberId, UUID id) {
        Access.toRunDesk(actor);
        transactions.run(tx -> {
            tx.members().lock(memberId);
            if (!tx.passes().revoke(memberId, id)) {
                throw Refusal.notFound();
            }
        });
    }
}
