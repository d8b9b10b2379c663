package dev.bookpost.application.pass;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.pass.PassRepository;
import dev.bookpost.domain.studio.StudioRepositories;
import dev.bookpost.domain.text.Typed;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Issues, lists and revokes passes. */
@NullMarked
public record Passes(Transactions transactions) {
    private static final int MAX_VISITS = 10_000;
    /** A pass as staff enter it. Missing dates and resources mean no restriction. */
    public record NewPass(
            int visits,
            @Nullable String validFrom,
            @Nullable String validUntil,
            @Nullable List<UUID> resourceIds) {}
    /** Issues a pass. Repeating a request with the same key returns the same pass. */
    public Pass issue(Member actor, UUID memberId, NewPass request, String key) {
        Access.toRunDesk(actor);
        Faults faults = new Faults();
        LocalDate from = faults.read("validFrom", request.validFrom(), null, "fault.date", Typed::day);
        LocalDate until = faults.read("validUntil", request.validUntil(), null, "fault.date", Typed::day);
        faults.unless(request.visits() > 0 && request.visits() <= MAX_VISITS, "visits", "fault.visits")
                .unless(from == null || until == null || !until.isBefore(from), "validUntil", "fault.end")
                .refuse();
        List<UUID> resourceIds = requireNonNullElse(request.resourceIds(), List.of());
        UUID id = UUID.nameUUIDFromBytes((memberId + key + request).getBytes(UTF_8));
        return transactions.call(tx -> {
            tx.members().lockExisting(memberId);
            if (!resourceIds.stream()
                    .allMatch(resource -> tx.resources().find(resource).isPresent())) {
                throw new Refusal(Map.of("resourceIds", "fault.unreadable"));
            }
            PassRepository passes = StudioRepositories.of(tx).passes();
            passes.add(new Pass(id, memberId, request.visits(), request.visits(), from, until, resourceIds, false));
            return passes.of(memberId).stream()
                    .filter(pass -> pass.id().equals(id))
                    .findFirst()
                    .orElseThrow();
        });
    }

    public List<Pass> of(Member reader, UUID memberId) {
        Access.toReadAbout(reader, memberId);
        return transactions.call(tx -> StudioRepositories.of(tx).passes().of(memberId));
    }
    /** Stops further use of a pass. Bookings already charged to it stay. */
    public void revoke(Member actor, UUID memberId, UUID id) {
        Access.toRunDesk(actor);
        transactions.run(tx -> {
            tx.members().lock(memberId);
            if (!StudioRepositories.of(tx).passes().revoke(memberId, id)) {
                throw Refusal.notFound();
            }
        });
    }
}
