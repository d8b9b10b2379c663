package dev.bookpost.application.outbox.resend;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository.Link;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An email, and where it comes from. If it is a copy, its place in a group is that of the first email, which the application enqueued.
 *
 * @param group the first email's. A copy may have been given another
 * @param links those of its family, oldest first
 */
@NullMarked
record Lineage(
        TrackedMail email,
        UUID firstId,
        long firstSeq,
        @Nullable String group,
        List<Link> links) {

    UUID id() {
        return email.id();
    }

    /** Returns the email that this one was copied from, if it is a copy. */
    Optional<UUID> originalId() {
        return links.stream()
                .filter(link -> link.copyId().equals(id()))
                .map(Link::originalId)
                .findAny();
    }

    /** Whether its family began with a copy that repairs nothing, such as a test. */
    boolean isSideCopy() {
        return links.stream().anyMatch(link -> !link.isRepair());
    }

    /** Whether it is a copy that an operator has discarded, which leaves things as if it had never been made. */
    boolean isDiscardedCopy() {
        return !id().equals(firstId) && email.state() == MailState.DISCARDED && email.reason() == Reason.OPERATOR;
    }

    /** Returns the copies in its family that are newer than it, oldest first. */
    List<UUID> laterIds() {
        List<UUID> ids = links.stream().map(Link::copyId).toList();
        return ids.subList(ids.indexOf(id()) + 1, ids.size());
    }

    /** Returns the first email and all its copies. */
    Set<UUID> familyIds() {
        return Stream.concat(Stream.of(firstId), links.stream().map(Link::copyId))
                .collect(Collectors.toSet());
    }

    /** Reads those of the emails that exist, newest first. */
    static List<Lineage> load(OperatorRepository repository, ResendRepository store, Collection<UUID> ids) {
        Map<UUID, Link> ownLinks =
                store.linksOfCopies(ids).stream().collect(Collectors.toMap(Link::copyId, link -> link));
        Set<UUID> withFirsts = new HashSet<>(ids);
        ownLinks.values().forEach(link -> withFirsts.add(link.firstId()));
        Map<UUID, List<Link>> families =
                store.linksFrom(withFirsts).stream().collect(Collectors.groupingBy(Link::firstId));
        Map<UUID, TrackedMail> emails = new LinkedHashMap<>();
        LossSelection.find(repository, EmailQuery.ANY, withFirsts).forEach(email -> emails.put(email.id(), email));
        Set<UUID> wanted = Set.copyOf(ids);
        return emails.values().stream()
                .filter(email -> wanted.contains(email.id()))
                .map(email -> {
                    Link link = ownLinks.get(email.id());
                    UUID firstId = link == null ? email.id() : link.firstId();
                    return new Lineage(
                            email,
                            firstId,
                            link == null ? email.seq() : link.firstSeq(),
                            emails.getOrDefault(firstId, email).group(),
                            families.getOrDefault(firstId, List.of()));
                })
                .toList();
    }
}
