package dev.bookpost.application.studio.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.application.studio.importing.ImportLine.Balance;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.ResourceNames;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.text.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Turns balances into passes. A member's balances are imported once: a later file cannot tell a new purchase from what is
 * left of the same pass. The id of a pass is derived from its member, which marks it as imported.
 */
@NullMarked
final class ImportedPasses {
    private final Map<UUID, List<Pass>> stored;

    private final Map<String, Set<UUID>> resources = new HashMap<>();

    ImportedPasses(List<Resource> known, List<Pass> passes) {
        for (Resource resource : known) {
            Stream<String> longNames = Texts.LANGUAGES.stream()
                    .flatMap(locale -> ResourceNames.longNames(resource, new Texts(locale)).stream());
            Stream.concat(resource.name().byLanguage().values().stream(), longNames)
                    .forEach(name -> resources
                            .computeIfAbsent(key(name), _ -> new HashSet<>())
                            .add(resource.id()));
        }
        stored = passes.stream().collect(Collectors.groupingBy(Pass::memberId));
    }

    /** Returns the passes to add for a member's lines, and adds a note for each balance that is left out. */
    List<Pass> toAdd(UUID memberId, List<ImportLine> lines, ImportChoices choices, List<String> notes) {
        Set<List<Balance>> seen = new HashSet<>();
        List<Pass> passes = new ArrayList<>(0);
        for (ImportLine line : lines) {
            if (!line.balances().isEmpty() && !seen.add(line.balances())) {
                notes.add("import.note.repeated|" + line.number());
            } else if (isWanted(line, choices, notes)) {
                line.balances()
                        .forEach(balance -> toPass(id(memberId, passes.size()), memberId, balance, notes)
                                .ifPresent(passes::add));
            }
        }
        List<Pass> existing = stored.getOrDefault(memberId, List.of());
        if (wasImported(memberId)) {
            passes.stream()
                    .filter(pass -> existing.stream()
                            .noneMatch(other -> isSame(pass, other)
                                    && (pass.visits() == other.visits() || pass.visits() == other.remaining())))
                    .forEach(pass -> notes.add("import.note.imported|" + pass.visits()));
            return List.of();
        }
        List<Pass> unknown = passes.stream()
                .filter(pass -> existing.stream().noneMatch(other -> isSame(pass, other)))
                .toList();
        if (unknown.size() < passes.size()) {
            notes.add("import.note.known");
        }
        if (!unknown.isEmpty() && !existing.isEmpty()) {
            notes.add("import.note.second");
        }
        return IntStream.range(0, unknown.size())
                .mapToObj(position -> withId(unknown.get(position), id(memberId, position)))
                .toList();
    }

    private static boolean isWanted(ImportLine line, ImportChoices choices, List<String> notes) {
        boolean wanted = choices.addsPass(line);
        if (line.asksAboutPass()) {
            String cell = line.objectsToPass() ? line.balances().getFirst().objection() : line.doubt();
            notes.add((wanted ? "import.note.doubt|" : "import.note.ended|") + LineErrors.shown(cell));
        }
        return wanted;
    }

    private Optional<Pass> toPass(UUID id, UUID memberId, Balance balance, List<String> notes) {
        Integer visits = balance.visits();
        Optional<String> unknown = balance.resources().stream()
                .filter(name -> resources.getOrDefault(key(name), Set.of()).size() != 1)
                .findFirst();
        if (visits == null) {
            notes.add("import.note.unlimited");
        } else if (visits > 0 && unknown.isPresent()) {
            notes.add("import.note.resource|" + LineErrors.shown(unknown.get()));
        } else if (balance.expiresBeforeStart()) {
            notes.add("import.note.period|" + balance.validFrom());
        } else if (visits > 0) {
            List<UUID> ids = balance.resources().stream()
                    .flatMap(name -> resources.getOrDefault(key(name), Set.of()).stream())
                    .distinct()
                    .toList();
            return Optional.of(
                    new Pass(id, memberId, visits, visits, balance.validFrom(), balance.validUntil(), ids, false));
        }
        return Optional.empty();
    }

    private static Pass withId(Pass pass, UUID id) {
        return new Pass(
                id,
                pass.memberId(),
                pass.visits(),
                pass.remaining(),
                pass.validFrom(),
                pass.validUntil(),
                pass.resourceIds(),
                false);
    }

    /** An export writes the characters that separate names and passes as spaces. */
    private static String key(String resourceName) {
        return PersonText.key(resourceName.replaceAll("[;|]", " "));
    }

    boolean wasImported(UUID memberId) {
        return stored.getOrDefault(memberId, List.of()).stream()
                .anyMatch(pass -> pass.id().equals(id(memberId, 0)));
    }

    /** The file may be an export in which the stored pass had any balance. */
    private static boolean isSame(Pass inFile, Pass stored) {
        return inFile.visits() <= stored.visits()
                && Objects.equals(inFile.validFrom(), stored.validFrom())
                && Objects.equals(inFile.validUntil(), stored.validUntil())
                && Set.copyOf(inFile.resourceIds()).equals(Set.copyOf(stored.resourceIds()));
    }

    private static UUID id(UUID memberId, int position) {
        return UUID.nameUUIDFromBytes(("imported pass " + memberId + " " + position).getBytes(UTF_8));
    }
}
