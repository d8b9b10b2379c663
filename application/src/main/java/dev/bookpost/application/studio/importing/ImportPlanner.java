package dev.bookpost.application.studio.importing;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.studio.importing.ImportChoices.Answer;
import dev.bookpost.application.studio.importing.ImportChoices.Question;
import dev.bookpost.application.studio.importing.ImportMatcher.Match;
import dev.bookpost.application.studio.importing.ImportPlan.Status;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.pass.Pass;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides what an import stores for each person, and notes everything in the file that it does not store. */
@NullMarked
final class ImportPlanner {
    private final ImportFile file;
    private final ImportChoices choices;
    private final Locale defaultLocale;
    private final ZoneId zone;
    private final Set<UUID> withPassword;
    private final SameNames names;
    private final LineErrors errors = new LineErrors();

    ImportPlanner(
            ImportFile file,
            ImportChoices choices,
            Locale defaultLocale,
            ZoneId zone,
            Set<UUID> withPassword,
            SameNames names) {
        this.file = file;
        this.choices = choices;
        this.defaultLocale = defaultLocale;
        this.zone = zone;
        this.withPassword = withPassword;
        this.names = names;
    }

    /** Takes all members and resources, and a way to read the passes of some of them. */
    ImportPlan plan(List<Member> members, List<Resource> resources, Function<List<UUID>, List<Pass>> passesOf) {
        List<Match> matches = new ImportMatcher(file, choices, members, names, errors).match();
        ImportedPasses passes = new ImportedPasses(
                resources,
                passesOf.apply(matches.stream()
                        .filter(match -> match.lines().stream()
                                .anyMatch(line -> !line.balances().isEmpty()))
                        .flatMap(match ->
                                Stream.concat(Stream.ofNullable(match.known()), Stream.ofNullable(match.namesake())))
                        .map(Member::id)
                        .toList()));
        Stream<ImportPlan.Entry> skipped =
                file.lines().stream().filter(line -> !choices.includes(line)).map(this::skipped);
        List<ImportPlan.Entry> entries = Stream.concat(matches.stream().map(match -> entry(match, passes)), skipped)
                .sorted(Comparator.comparingLong(ImportPlan.Entry::line))
                .toList();
        errors.refuse();
        return new ImportPlan(entries, file.lines().size(), countIdlePasses(entries, resources));
    }

    private static int countIdlePasses(List<ImportPlan.Entry> entries, List<Resource> resources) {
        Set<UUID> charging = resources.stream()
                .filter(resource -> resource.requirements().pass() && !resource.archived())
                .map(Resource::id)
                .collect(Collectors.toSet());
        return (int) entries.stream()
                .flatMap(entry -> entry.passes().stream())
                .filter(pass -> pass.resourceIds().isEmpty()
                        ? charging.isEmpty()
                        : pass.resourceIds().stream().noneMatch(charging::contains))
                .count();
    }

    private boolean ownsName(Member member) {
        return member.role() != Role.MEMBER || withPassword.contains(member.id());
    }

    private ImportPlan.Entry skipped(ImportLine line) {
        Member shown = newMember(line, null);
        List<String> notes = List.of(note("import.note." + line.kind(), line.name()));
        return new ImportPlan.Entry(
                line.number(), Status.SKIPPED, shown, shown, List.of(), notes, Question.PERSON, List.of(), null);
    }

    private ImportPlan.Entry entry(Match match, ImportedPasses imported) {
        ImportLine line = match.lines().getFirst();
        List<String> notes = new ArrayList<>(0);
        Question question = match.doubtful() ? Question.NAME : null;
        if (match.holder() != null && match.known() == null) {
            notes.add(note("import.note.family", match.holder()));
        }
        if (line.kind() != ImportLine.LineType.PERSON && match.known() == null) {
            notes.add(note("import.note." + line.kind(), line.name()));
            question = Question.PERSON;
        }
        Member before = match.known() == null ? create(line, match.address()) : match.known();
        Member after = match.known() == null ? before : update(before, line, match, notes);
        Status changed = after.equals(before) ? Status.UNCHANGED : Status.UPDATED;
        noteDoubtfulMatch(match, notes);
        Member namesake = match.namesake();
        // The namesake may be this person at a new address, so a balance that they already have is not added again.
        UUID owner = namesake != null && imported.wasImported(namesake.id()) ? namesake.id() : after.id();
        List<Pass> passes = imported.toAdd(owner, match.lines(), choices, notes);
        return new ImportPlan.Entry(
                line.number(),
                match.known() == null ? Status.CREATED : changed,
                before,
                after,
                passes,
                notes,
                question,
                match.lines().stream().filter(ImportLine::asksAboutPass).toList(),
                match.familyAddress());
    }

    private static void noteDoubtfulMatch(Match match, List<String> notes) {
        Member known = match.known();
        Member namesake = match.namesake();
        boolean hasPhone = !match.lines().getFirst().phone().isEmpty();
        if (known == null && namesake != null) {
            notes.add(note("import.note.namesake", namesake.emailText()));
        } else if (match.holder() != null && known != null && known.hasEmail() && !hasPhone) {
            notes.add(note("import.note.nameMatch", known.emailText()));
        }
    }

    private Member create(ImportLine line, @Nullable EmailAddress address) {
        if (line.name().isEmpty()) {
            file.reportMissingName(line, errors);
        }
        Stream.of(line.name(), line.phone())
                .filter(PersonText::isDamaged)
                .forEach(text -> errors.add(line.number(), file.nameColumn(), "fault.csv.damaged", text));
        return newMember(line, address);
    }

    private Member newMember(ImportLine line, @Nullable EmailAddress address) {
        Member member = Member.of(address == null ? Member.noEmail(UUID.randomUUID()) : address, zone);
        return with(
                member, member.email(), line.name(), line.phone(), requireNonNullElse(line.locale(), defaultLocale));
    }

    private Member update(Member member, ImportLine line, Match match, List<String> notes) {
        EmailAddress address = match.address() == null || match.holder() != null ? member.email() : match.address();
        Member updated = with(
                member, address, name(member, line, notes), phone(member, line, notes), locale(member, line, notes));
        if (member.role() != Role.MEMBER && !updated.equals(member)) {
            notes.add("import.note.staff");
            return member;
        }
        return updated;
    }

    private String name(Member member, ImportLine line, List<String> notes) {
        if (!isNewText(line.name(), member.name(), notes)) {
            return member.name();
        }
        if (!ownsName(member) && choices.aboutName(line) == Answer.RENAME) {
            return line.name();
        }
        if (!names.test(line.name(), member.name())) {
            notes.add(note(ownsName(member) ? "import.note.owned" : "import.note.kept", line.name()));
        }
        return member.name();
    }

    private String phone(Member member, ImportLine line, List<String> notes) {
        String stored = member.phone();
        if (!isNewText(line.phone(), stored, notes)) {
            return stored;
        }
        if (stored.isEmpty()) {
            return line.phone();
        }
        if (PersonText.sameNumber(line.phone(), stored)) {
            // Bare digits may be all that a spreadsheet left of the stored number.
            boolean formatted = !line.phone().chars().allMatch(Character::isDigit);
            return choices.replace() && formatted ? line.phone() : stored;
        }
        if (!choices.replace()) {
            notes.add(note("import.note.kept", line.phone()));
        }
        return choices.replace() ? line.phone() : stored;
    }

    private Locale locale(Member member, ImportLine line, List<String> notes) {
        Locale locale = requireNonNullElse(line.locale(), member.locale());
        if (choices.replace() || locale.equals(member.locale())) {
            return locale;
        }
        notes.add(note("import.note.kept", locale.getDisplayLanguage(locale)));
        return member.locale();
    }

    private static boolean isNewText(String given, String stored, List<String> notes) {
        if (given.isEmpty() || given.equals(stored)) {
            return false;
        }
        if (PersonText.isDamaged(given)) {
            notes.add(note("import.note.damaged", given));
            return false;
        }
        return true;
    }

    private static String note(String key, String detail) {
        return key + "|" + LineErrors.shown(detail);
    }

    private static Member with(Member member, EmailAddress email, String name, String phone, Locale locale) {
        return new Member(
                member.id(),
                email,
                member.emailConfirmed(),
                name,
                phone,
                locale,
                member.zone(),
                member.role(),
                member.reminders());
    }
}
