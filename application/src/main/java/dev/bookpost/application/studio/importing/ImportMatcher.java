package dev.bookpost.application.studio.importing;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.studio.importing.ImportChoices.Answer;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which member each person in a file is: by address, or else by name and phone number.
 *
 * <p>Matching ignores case, spacing and punctuation. An international phone number also matches its national form, with
 * or without leading zeros, so {@code +82 10-1234-5678} matches {@code 010-1234-5678}.
 *
 * <p>A line with an address, and a walk-in's name and phone number, gives the walk-in that address. If the name and
 * number are those of a member at another address, it adds a member, who gets no pass if the other's balance was
 * imported before. A line with a relative's address and no number matches the member of that name who has their own
 * address.
 */
@NullMarked
final class ImportMatcher {

    /**
     * A person in the file.
     *
     * @param known their account, or null if they are new
     * @param address the address that they get; a placeholder for family members, and null if the file has none
     * @param holder the name of the member who keeps the shared address; null unless that is someone else
     * @param doubtful whether their name differs from that of the account at their address, which could be theirs
     * @param namesake a member at another address who has their name and phone number
     */
    record Match(
            List<ImportLine> lines,
            @Nullable Member known,
            @Nullable EmailAddress address,
            @Nullable String holder,
            boolean doubtful,
            @Nullable Member namesake) {
        @Nullable
        EmailAddress familyAddress() {
            return holder == null ? null : lines.getFirst().email();
        }
    }

    private final ImportFile file;
    private final ImportChoices choices;
    private final LineErrors errors;
    private final HouseholdNames spelling;
    private final Map<EmailAddress, Member> byEmail = new HashMap<>();
    private final PersonIndex<Member> byIdentity = new PersonIndex<>();
    private final Set<UUID> matched = new HashSet<>();

    ImportMatcher(ImportFile file, ImportChoices choices, List<Member> members, SameNames names, LineErrors errors) {
        this.file = file;
        this.choices = choices;
        this.errors = errors;
        members.forEach(member -> byEmail.put(member.email(), member));
        spelling = new HouseholdNames(
                names, byEmail, file.lines().stream().filter(choices::includes).toList());
        Set<EmailAddress> listed = file.lines().stream()
                .filter(line -> line.email() != null)
                .flatMap(line -> Stream.of(line.email(), familyPlaceholder(line)))
                .filter(byEmail::containsKey)
                .collect(Collectors.toSet());
        members.stream()
                .filter(member -> !listed.contains(member.email()))
                .forEach(member -> byIdentity.add(member.name(), member.phone(), member));
    }

    List<Match> match() {
        Collection<List<ImportLine>> people = file.people(choices::includes, spelling::of, errors);
        Map<EmailAddress, List<ImportLine>> households = new HashMap<>();
        for (List<ImportLine> person : people) {
            EmailAddress email = person.getFirst().email();
            if (email != null) {
                households.computeIfAbsent(email, _ -> new ArrayList<>(1)).add(person.getFirst());
            }
        }
        Map<EmailAddress, Holder> holders = new HashMap<>();
        households.forEach((email, household) -> holders.put(email, holder(byEmail.get(email), household)));
        return people.stream()
                .map(person -> match(person, holders.get(person.getFirst().email())))
                .toList();
    }

    /** Who keeps an address. The line is null if that is a member who is not in the file. */
    private record Holder(@Nullable ImportLine line, String name, boolean certain) {}

    private Holder holder(@Nullable Member account, List<ImportLine> household) {
        if (account == null) {
            return new Holder(household.getFirst(), household.getFirst().name(), true);
        }
        Optional<ImportLine> certain = household.stream()
                .filter(line -> spelling.of(line).equals(account.name()))
                .findFirst()
                .or(() -> household.stream()
                        .filter(line ->
                                line.name().isEmpty() || PersonText.isDamaged(line.name()) || isUnnamed(account))
                        .findFirst());
        Optional<ImportLine> chosen = certain.or(() -> household.stream()
                .filter(line -> !isKnownRelative(line) && choices.aboutName(line) != Answer.FAMILY)
                .findFirst());
        return new Holder(chosen.orElse(null), account.name(), certain.isPresent());
    }

    /** A staff account that was created from an address alone is named after it. */
    private static boolean isUnnamed(Member member) {
        return member.role() != Role.MEMBER && member.email().value().startsWith(member.name() + "@");
    }

    private boolean isKnownRelative(ImportLine line) {
        return byEmail.containsKey(familyPlaceholder(line))
                || !byIdentity.find(line).isEmpty();
    }

    private Match match(List<ImportLine> person, @Nullable Holder holder) {
        ImportLine line = person.getFirst();
        if (holder == null) {
            return new Match(person, findByIdentity(line, member -> true), null, null, false, null);
        }
        if (line.equals(holder.line())) {
            return matchHolder(person, holder);
        }
        if (line.name().isEmpty()) {
            file.reportMissingName(line, errors);
        }
        EmailAddress placeholder = familyPlaceholder(line);
        Member known =
                byEmail.containsKey(placeholder) ? byEmail.get(placeholder) : findByIdentity(line, member -> true);
        return new Match(person, known, placeholder, holder.name(), known == null && !holder.certain(), null);
    }

    private Match matchHolder(List<ImportLine> person, Holder holder) {
        ImportLine line = person.getFirst();
        // A family member gets the address once its owner has given it up.
        Member known = byEmail.getOrDefault(line.email(), byEmail.get(familyPlaceholder(line)));
        Member namesake = null;
        if (!line.phone().isEmpty()) {
            known = known != null ? known : findByIdentity(line, member -> !member.hasEmail());
            namesake = byIdentity.find(line).stream()
                    .filter(Member::hasEmail)
                    .findFirst()
                    .orElse(null);
        }
        return new Match(person, known, line.email(), null, !holder.certain(), namesake);
    }

    private EmailAddress familyPlaceholder(ImportLine line) {
        return HouseholdNames.placeholder(requireNonNull(line.email()), spelling.of(line));
    }

    private @Nullable Member findByIdentity(ImportLine line, Predicate<Member> eligible) {
        List<Member> candidates =
                byIdentity.find(line).stream().filter(eligible).toList();
        if (candidates.isEmpty()) {
            return null;
        }
        if (candidates.size() > 1 || !matched.add(candidates.getFirst().id())) {
            errors.add(line.number(), file.nameColumn(), "fault.csv.namesake", line.name());
        }
        return candidates.getFirst();
    }
}
