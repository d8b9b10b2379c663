package dev.bookpost.domain.outbox.rules;

import dev.bookpost.domain.outbox.EmailAddress;
import java.util.Collection;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The whole addresses and whole domains that may receive emails. */
@NullMarked
public final class AllowedRecipients implements Predicate<String> {

    private static final String ANYONE_AT = "*@";

    /** A mail server can forward {@code ann%other.example@shop.example} to another domain. */
    private static final Pattern ROUTED = Pattern.compile(".*[%!].*");

    private final Set<String> entries;

    private AllowedRecipients(Set<String> entries) {
        this.entries = entries;
    }

    /**
     * Takes entries such as {@code ann@example.com} and {@code *@shop.example}, and ignores blank ones.
     *
     * @throws IllegalArgumentException if an entry is invalid, or there is none
     */
    public static AllowedRecipients of(Collection<String> entries) {
        Set<String> canonical = entries.stream()
                .filter(entry -> !entry.isBlank())
                .map(AllowedRecipients::canonical)
                .collect(Collectors.toUnmodifiableSet());
        if (canonical.isEmpty()) {
            throw new IllegalArgumentException("The list of allowed recipients is empty. Add an address or *@domain,"
                    + " or use the provider URL capture://default to send nothing.");
        }
        return new AllowedRecipients(canonical);
    }

    private static String canonical(String entry) {
        return EmailAddress.parseAnyHost(entry)
                .map(EmailAddress::value)
                .filter(address -> address.startsWith(ANYONE_AT) || !address.contains("*"))
                .orElseThrow(() -> new IllegalArgumentException("'" + entry.strip()
                        + "' is not an allowed recipient. Write a whole address or a whole domain, such as"
                        + " ann@example.com or *@shop.example."));
    }

    /** Whether an email may be sent to this recipient. Text that is not exactly one address never may. */
    @Override
    public boolean test(String recipient) {
        return EmailAddress.parseAnyHost(recipient)
                .filter(address -> entries.contains(address.value())
                        || (entries.contains(ANYONE_AT + address.domain())
                                && !ROUTED.matcher(recipient).matches()))
                .isPresent();
    }
}
