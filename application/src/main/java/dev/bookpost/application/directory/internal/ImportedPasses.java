package dev.bookpost.application.directory.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.directory.internal.ImportLine.Balance;
import dev.bookpost.domain.pass.Pass;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Turns balances into passes. A member's balances are imported once: a later file cannot tell a new purchase from what is
 * left of the same pass. The id of a pass is derived from its member, which marks it as imported.
 */
@NullMarked
final class ImportedPasses {
    private final Map<UUID, List<Pass>> stored;

    ImportedPasses(List<Pass> passes) {
        stored = passes.stream().collect(Collectors.groupingBy(Pass::memberId));
    }

    /** Returns the passes to add for a member's lines, and adds a note for each balance that is left out. */
    List<Pass> toAdd(UUID memberId, List<ImportLine> lines, List<String> notes) {
        Set<Balance> balances = new LinkedHashSet<>();
        List<Pass> passes = new ArrayList<>(0);
        for (ImportLine line : lines) {
            Balance balance = line.balance();
            if (balance == null) {
                continue;
            }
            Integer visits = balance.visits();
            if (!balances.add(balance)) {
                notes.add("import.note.repeated|" + line.number());
            } else if (visits == null) {
                notes.add("import.note.unlimited");
            } else if (visits > 0) {
                UUID id = id(memberId, passes.size());
                passes.add(new Pass(id, memberId, visits, visits, null, balance.validUntil(), List.of(), false));
            }
        }
        List<Pass> existing = stored.getOrDefault(memberId, List.of());
        if (!wasImported(memberId)) {
            if (!passes.isEmpty() && !existing.isEmpty()) {
                notes.add("import.note.second");
            }
            return passes;
        }
        passes.stream()
                .filter(pass -> existing.stream().noneMatch(other -> isSame(pass, other)))
                .forEach(pass -> notes.add("import.note.imported|" + pass.visits()));
        return List.of();
    }

    boolean wasImported(UUID memberId) {
        return stored.getOrDefault(memberId, List.of()).stream()
                .anyMatch(pass -> pass.id().equals(id(memberId, 0)));
    }

    private static boolean isSame(Pass one, Pass other) {
        return one.visits() == other.visits() && Objects.equals(one.validUntil(), other.validUntil());
    }

    private static UUID id(UUID memberId, int position) {
        return UUID.nameUUIDFromBytes(("imported pass " + memberId + " " + position).getBytes(UTF_8));
    }
}
