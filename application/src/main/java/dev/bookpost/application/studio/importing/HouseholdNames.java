package dev.bookpost.application.studio.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.studio.member.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each person at an address one spelling of their name. For example, "Lukasz" is "Łukasz" if a member of that name has the address or
 * shares it, or if an earlier line does. Two members who are already saved apart stay apart.
 */
@NullMarked
final class HouseholdNames {
    private final SameNames names;
    private final Map<EmailAddress, Member> byEmail;
    private final Map<String, Set<String>> withoutAddress = new HashMap<>();
    private final Map<String, List<String>> inFile = new HashMap<>();
    private final Map<Long, String> byLine = new HashMap<>();

    HouseholdNames(SameNames names, Map<EmailAddress, Member> byEmail, List<ImportLine> lines) {
        this.names = names;
        this.byEmail = byEmail;
        byEmail.values().stream()
                .filter(member -> !member.hasEmail())
                .forEach(member -> withoutAddress
                        .computeIfAbsent(names.group(member.name()), _ -> new TreeSet<>())
                        .add(member.name()));
        for (ImportLine line : lines) {
            EmailAddress address = line.email();
            if (address != null) {
                byLine.put(line.number(), choose(address, line.name()));
            }
        }
    }

    String of(ImportLine line) {
        return byLine.getOrDefault(line.number(), line.name());
    }

    /** Derived from the shared address and the name, so that a later import finds the person even with a new number. */
    static EmailAddress placeholder(EmailAddress shared, String name) {
        String seed = shared.value() + " " + PersonText.key(name);
        return Member.noEmail(UUID.nameUUIDFromBytes(seed.getBytes(UTF_8)));
    }

    private String choose(EmailAddress address, String name) {
        Member account = byEmail.get(address);
        if ((account != null && account.name().equals(name)) || isRelative(address, name)) {
            return name;
        }
        if (account != null && names.test(name, account.name())) {
            return account.name();
        }
        String group = names.group(name);
        List<String> earlier = inFile.computeIfAbsent(address.value() + " " + group, _ -> new ArrayList<>(1));
        Stream<String> relatives =
                withoutAddress.getOrDefault(group, Set.of()).stream().filter(other -> isRelative(address, other));
        Optional<String> known = Stream.concat(relatives, earlier.stream())
                .filter(other -> names.test(name, other))
                .findFirst();
        if (known.isEmpty()) {
            earlier.add(name);
        }
        return known.orElse(name);
    }

    private boolean isRelative(EmailAddress address, String name) {
        return byEmail.containsKey(placeholder(address, name));
    }
}
