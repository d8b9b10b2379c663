package dev.bookpost.http.outbox.console.visit;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.search.RecipientPatterns;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the text in the search box stands for. At most one component is not null. */
public record SearchText(
        @Nullable List<String> recipients,
        @Nullable List<UUID> ids,
        @Nullable UUID reference) {
    public static final SearchText ANY = new SearchText(null, null, null);

    private static final Pattern ID = Pattern.compile("(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern WRAPPED = Pattern.compile("(?i).*<([^<>]+)>[,;]?|mailto:(.+)");

    public static SearchText to(List<String> recipients) {
        return new SearchText(recipients, null, null);
    }

    /**
     * Takes the first meaning that finds an email: a recipient, our id, a provider's id, a reference, and else a domain. For
     * example, "ann.lee" could be a domain, but not if an address starts with it.
     */
    public static SearchText of(Visit visit) {
        String text = unwrapped(visit);
        if (text.isEmpty()) {
            return ANY;
        }
        Optional<SearchText> domain = EmailAddress.parse("x@" + text.replaceFirst("^\\*?@", ""))
                .map(address -> to(List.of("@" + address.domain())));
        if (domain.isPresent() && text.contains("@")) {
            return domain.get();
        }
        SearchText recipients = to(visit.host().recipients(text, false));
        if (recipients.findsAny(visit)) {
            return recipients;
        }
        List<UUID> ids = Stream.concat(
                        ID.matcher(visit.parameters().first("q"))
                                .results()
                                .map(found -> UUID.fromString(found.group()))
                                .filter(id ->
                                        visit.operations().emails().find(id).isPresent()),
                        visit.operations().emails().idsAtProvider(text.split("@", 2)[0]).stream())
                .toList();
        if (!ids.isEmpty()) {
            return new SearchText(null, ids, null);
        }
        SearchText reference = new SearchText(null, null, References.toId(text));
        return visit.parameters().first("reference").isEmpty() && reference.findsAny(visit)
                ? reference
                : domain.orElse(recipients);
    }

    /** Returns the text without a display name, angle brackets or "mailto:". */
    public static String unwrapped(Visit visit) {
        String typed = visit.parameters().first("q");
        Matcher wrapped = WRAPPED.matcher(typed);
        return wrapped.matches() ? wrapped.replaceFirst("$1$2") : typed;
    }

    private boolean findsAny(Visit visit) {
        return visit.operations().emails().count(EmailQuery.ANY.to(recipients).withReference(reference), 1) > 0;
    }

    public boolean isDomain() {
        return recipients != null && recipients.stream().anyMatch(RecipientPatterns::isDomain);
    }

    /** Leaves out near matches, for an action on all results. It throws if the text names no recipient exactly. */
    public SearchText exact(Visit visit) {
        return equals(ANY) || isDomain() ? this : to(visit.host().recipients(unwrapped(visit), true));
    }

    public boolean hasExactMatch(Visit visit) {
        return equals(ANY)
                || isDomain()
                || (visit.host().isExact(unwrapped(visit)) && exact(visit).findsAny(visit));
    }
}
