package dev.bookpost.application.directory;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.directory.MemberImport.ImportRow;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.Role;
import dev.bookpost.domain.outbox.EmailAddress;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides which member each line of a file describes: by address, or else by name and phone number. */
@NullMarked
final class ImportMatcher {
    private static final Pattern NOT_DIGITS = Pattern.compile("\\D");

    private final MemberImport.Sheet sheet;
    private final ImportErrors errors = new ImportErrors();
    private final Map<EmailAddress, Member> byEmail = new HashMap<>();
    private final Map<String, List<Member>> byNameAndPhone;
    private final Map<String, ImportRow> distinctRows;
    private final Set<UUID> matched = new HashSet<>();

    ImportMatcher(MemberImport.Sheet sheet, List<Member> members) {
        this.sheet = sheet;
        members.forEach(member -> byEmail.put(member.email(), member));
        distinctRows = distinctRows(sheet, errors);
        byNameAndPhone = members.stream()
                .filter(member -> !distinctRows.containsKey(member.email().value()))
                .collect(Collectors.groupingBy(member -> identity(member.name(), member.phone())));
    }

    /** Drops repeated rows, and reports those that might be different people. */
    static Map<String, ImportRow> distinctRows(MemberImport.Sheet sheet, ImportErrors errors) {
        Map<String, ImportRow> distinct = new LinkedHashMap<>();
        for (ImportRow row : sheet.rows()) {
            String identity = identity(row.name(), row.phone());
            ImportRow earlier = distinct.putIfAbsent(
                    row.email() == null ? identity : row.email().value(), row);
            if (earlier == null) {
                continue;
            }
            if (!identity.equals(identity(earlier.name(), earlier.phone()))) {
                errors.add(row.line(), sheet.emailColumn(), "fault.csv.shared", earlier.line());
            } else if (row.email() == null && row.phone().isEmpty()) {
                errors.add(row.line(), sheet.nameColumn(), "fault.csv.namesake", row.name());
            }
        }
        return distinct;
    }

    MemberImport.Outcome match(Locale defaultLocale, ZoneId zone) {
        List<Member> created = new ArrayList<>();
        List<MemberImport.Update> updated = new ArrayList<>();
        for (ImportRow row : distinctRows.values()) {
            Member known = find(row);
            if (known == null) {
                if (row.name().isEmpty()) {
                    errors.add(row.line(), sheet.nameColumn(), "fault.csv.name", "");
                }
                EmailAddress address = row.email() == null ? Member.noEmail(UUID.randomUUID()) : row.email();
                created.add(apply(row, Member.of(address, zone).withLocale(defaultLocale)));
            } else if (known.role() == Role.MEMBER && !apply(row, known).equals(known)) {
                updated.add(new MemberImport.Update(known, apply(row, known)));
            }
        }
        errors.refuse();
        return new MemberImport.Outcome(created, updated, sheet.rows().size() - created.size() - updated.size());
    }

    private @Nullable Member find(ImportRow row) {
        if (row.email() != null
                && (byEmail.containsKey(row.email()) || row.phone().isEmpty())) {
            return byEmail.get(row.email());
        }
        List<Member> candidates = byNameAndPhone.getOrDefault(identity(row.name(), row.phone()), List.of()).stream()
                .filter(member -> row.email() == null || !member.hasEmail())
                .toList();
        if (candidates.isEmpty()) {
            return null;
        }
        if (candidates.size() > 1 || !matched.add(candidates.getFirst().id())) {
            errors.add(row.line(), sheet.nameColumn(), "fault.csv.namesake", row.name());
        }
        return candidates.getFirst();
    }

    private static Member apply(ImportRow row, Member member) {
        return new Member(
                member.id(),
                requireNonNullElse(row.email(), member.email()),
                member.emailConfirmed(),
                row.name().isEmpty() ? member.name() : row.name(),
                row.phone().isEmpty() ? member.phone() : row.phone(),
                requireNonNullElse(row.locale(), member.locale()),
                member.zone(),
                member.role(),
                member.reminders());
    }

    private static String identity(String name, String phone) {
        return name.toLowerCase(Locale.ROOT) + "\n" + NOT_DIGITS.matcher(phone).replaceAll("");
    }
}
