package dev.bookpost.application.outbox.internal.resend;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailPreview;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.internal.resend.KeepPolicy;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusal;
import dev.bookpost.domain.outbox.internal.resend.ResendRefusedException;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository;
import dev.bookpost.domain.outbox.internal.resend.ResendRepository.Link;
import dev.bookpost.domain.outbox.internal.resend.StoredContents;
import dev.bookpost.domain.outbox.internal.rules.RequeueRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks and queues copies, inside one transaction. These rules apply on every path. */
@NullMarked
record Copier(MailDesk desk, ResendRepository store, ServiceEmails service, MailPreview preview) {

    /** An email that has passed {@link #check}, and where its copy goes. */
    record Approved(Lineage original, String recipient) {}

    /** Throws {@link ResendRefusedException} if the store cannot resend at all. */
    static Copier open(MailDesk desk, ServiceEmails service, MailPreview preview) {
        ResendRepository store = desk.resends().orElseThrow(ResendRefusal.NOT_KEPT::exception);
        ResendRefusal.NO_PRIVILEGE.throwIf(!store.isReadable());
        return new Copier(desk, store, service, preview);
    }

    List<Lineage> load(Collection<UUID> ids) {
        return ids.isEmpty() ? List.of() : Lineage.load(desk, store, ids);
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
        return new Approved(original, recipient);
    }

    /** Queues copies of locked emails in this order, and returns their ids. It holds the contents of one at a time. */
    List<UUID> queue(List<Approved> emails) {
        Map<UUID, String> subjects =
                desk.subjects(emails.stream().map(each -> each.original().id()).toList());
        Map<String, String> groups = new HashMap<>();
        List<Link> links = new ArrayList<>();
        for (Approved each : emails) {
            Lineage original = each.original();
            StoredContents contents = store.contentsOf(original.email());
            String group =
                    original.group() == null ? null : groups.computeIfAbsent(original.group(), this::groupOfCopies);
            UUID copyId = store.addCopy(new ResendRepository.NewCopy(
                    original.email(), contents, each.recipient(), group, subjects.get(original.id())));
            links.add(new Link(copyId, original.id(), original.firstId(), original.firstSeq()));
            Mail email = contents.asMail(original.email());
            if (!MessageContent.isPayloadOf(email)) {
                service.onCopied(email, original.familyIds(), copyId);
            }
        }
        store.addLinks(links);
        return links.stream().map(Link::copyId).toList();
    }

    /** Behind next week's survey, a copy would wait a week. The new name leaves out the old one, which can hold an address. */
    private String groupOfCopies(String group) {
        return store.scheduledIn(group)
                .map(scheduled -> RequeueRule.RESENT_GROUP + scheduled)
                .orElse(group);
    }
}
