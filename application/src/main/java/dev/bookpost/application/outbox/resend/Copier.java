package dev.bookpost.application.outbox.resend;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.resend.KeepPolicy;
import dev.bookpost.domain.outbox.resend.LossStatus;
import dev.bookpost.domain.outbox.resend.ResendRefusal;
import dev.bookpost.domain.outbox.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.resend.ResendRepository;
import dev.bookpost.domain.outbox.resend.ResendRepository.Link;
import dev.bookpost.domain.outbox.resend.StoredContents;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks and queues copies, inside one transaction. These rules apply on every path. */
@NullMarked
record Copier(OperatorRepository repository, ResendRepository store, ServiceEmails service, MailPreview preview) {

    /** An email that expires within this time cannot afford to wait behind a newsletter. */
    private static final Duration SOON = Duration.ofDays(1);

    /** An email that has passed {@link #check}, where its copy goes, and about how large that is. */
    record Approved(Lineage original, String recipient, int bytes) {}

    /** What a copy is for. */
    enum Purpose {
        /** It takes its original's place. */
        REPAIR,
        /** It is one of many repairs, which must not delay new urgent emails. */
        BULK_REPAIR,
        /** It goes to someone else, and changes nothing about its original or that one's group. */
        SIDE_COPY
    }

    /** Throws {@link ResendRefusedException} if this database user cannot read the kept contents. */
    static Copier open(OperatorRepository repository, ServiceEmails service, MailPreview preview) {
        ResendRepository store = repository.resends();
        ResendRefusal.NO_PRIVILEGE.throwIf(!store.isReadable());
        return new Copier(repository, store, service, preview);
    }

    List<Lineage> load(Collection<UUID> ids) {
        return ids.isEmpty() ? List.of() : Lineage.load(repository, store, ids);
    }

    Lineage load(UUID id) {
        return load(List.of(id)).stream().findAny().orElseThrow(ResendRefusal.NOT_FOUND::exception);
    }

    /** Locks those of the emails that are dead or finished, and returns their ids. Load them again afterwards. */
    Set<UUID> lock(List<TrackedMail> emails) {
        service.lock(emails);
        return store.lock(emails.stream().map(TrackedMail::id).toList());
    }

    /** Returns a dead or finished email with its contents, or throws {@link ResendRefusedException}. */
    Mail read(TrackedMail email) {
        // An earlier release erases the history, and leaves the contents.
        ResendRefusal.ERASED.throwIf(email.recipient().isEmpty());
        if (email.state() != MailState.DEAD) {
            ResendRefusal.STILL_QUEUED.throwIf(email.finishedAt() == null);
            ResendRefusal.EXPIRED.throwIf(email.state() == MailState.EXPIRED);
            ResendRefusal.WITHDRAWN_OR_DISCARDED.throwIf(!KeepPolicy.isSentOrSkipped(email.state(), email.reason()));
        }
        return store.contentsOf(email).asMail(email);
    }

    boolean hasContents(TrackedMail email) {
        try {
            read(email);
            return true;
        } catch (ResendRefusedException e) {
            return false;
        }
    }

    /**
     * Decides whether the email may be copied, and throws {@link ResendRefusedException} if not.
     *
     * @param address null for the email's own recipient
     */
    Approved check(Lineage original, @Nullable String address) {
        Mail email = read(original.email());
        ResendRefusal.EXPIRED.throwIf(
                email.expiresAt() != null && !email.expiresAt().isAfter(store.now()));
        ResendRefusal.KEY_MISSING.throwIf(!preview.canDecrypt(email));
        String recipient = MessageContent.isPayloadOf(email)
                ? requireNonNullElse(address, email.recipient())
                : service.recipientOf(email);
        ResendRefusal.NOT_MEMBERS_ADDRESS.throwIf(address != null && !address.equals(recipient));
        ResendRefusal.SUPPRESSED.throwIf(store.isSuppressed(recipient));
        return new Approved(original, recipient, email.contents().length());
    }

    /** Queues copies of locked emails in this order, and returns their ids. It holds the contents of one at a time. */
    List<UUID> queue(List<Approved> emails, Purpose purpose) {
        Map<UUID, String> subjects = repository.subjects(
                emails.stream().map(each -> each.original().id()).toList());
        Instant now =
                repository.now(); // the clock that dates the enqueueing, so that no Date header is later than that
        boolean repairs = purpose != Purpose.SIDE_COPY;
        Map<String, String> groups = new HashMap<>();
        List<Link> links = new ArrayList<>();
        for (Approved each : emails) {
            Lineage original = each.original();
            StoredContents stored = store.contentsOf(original.email());
            Mail email = stored.asMail(original.email());
            String group = original.group() == null || !repairs
                    ? null
                    : groups.computeIfAbsent(original.group(), this::groupOfCopies);
            boolean isBulk = stored.bulk() || (purpose == Purpose.BULK_REPAIR && canWait(stored, group, now));
            UUID copyId = store.addCopy(new ResendRepository.NewCopy(
                    original.email(),
                    new StoredContents(
                            preview.contentsOfCopy(email, now), stored.version(), isBulk, stored.expiresAt()),
                    each.recipient(),
                    group,
                    subjects.get(original.id())));
            links.add(new Link(copyId, original.id(), repairs ? original.firstId() : copyId, original.firstSeq()));
            if (!MessageContent.isPayloadOf(email)) {
                service.onCopied(email, original.familyIds(), copyId);
            }
        }
        store.addLinks(links);
        return links.stream().map(Link::copyId).toList();
    }

    /** If a copy with a group waited, so would that group's next email. */
    private static boolean canWait(StoredContents contents, @Nullable String group, Instant now) {
        return group == null
                && (contents.expiresAt() == null || contents.expiresAt().isAfter(now.plus(SOON)));
    }

    /** Returns the later copies in the email's family, and the side copies that were made of this very email. */
    List<UUID> copiesOf(Lineage email) {
        return Stream.concat(
                        email.laterIds().stream(),
                        store.linksOfOriginals(List.of(email.id())).stream().map(Link::copyId))
                .distinct()
                .toList();
    }

    boolean isOpen(UUID id) {
        return repository
                .losses()
                .statusOf(List.of(id))
                .getOrDefault(id, LossStatus.NONE)
                .isOpen();
    }

    /** Behind next week's survey, a copy would wait a week. The new name leaves out the old one, which can hold an address. */
    private String groupOfCopies(String group) {
        return store.scheduledIn(group)
                .map(scheduled -> RequeueRule.RESENT_GROUP + scheduled)
                .orElse(group);
    }
}
