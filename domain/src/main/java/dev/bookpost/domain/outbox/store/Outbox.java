package dev.bookpost.domain.outbox.store;

import java.util.Map;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.contents.NewMail;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The outbox as business code sees it, inside its own transaction: a mail exists if and only if that commits. */
public interface Outbox {

    void add(NewMail mail);

    /** Enqueues the emails in this order. */
    void addAll(List<NewMail> mails);

    /** As it would be claimed, but nobody gets it. */
    Mail draft(NewMail mail);

    /** Takes back mails that have no group; one that is being sent at this moment may still arrive. */
    int withdraw(String kind, UUID reference);

    /**
     * Like {@link #withdraw}, but leaves emails that are in flight, uncertain or dead. Use it when the email will be
     * replaced, because the recipient could otherwise get both.
     *
     * @return how many emails were withdrawn
     */
    int withdrawWaiting(String kind, UUID reference);

    /** Sends what still waits, and has one of these references, to another address. */
    void redirect(Collection<UUID> references, EmailAddress from, EmailAddress to);

    /** All mails with one of these references, finished ones too, in the order of their enqueueing. */
    List<TrackedMail> about(Collection<UUID> references);

    /** Returns the addresses that the emails with these references have gone to, except erased ones. */
    Map<String, List<String>> recipientsByKind(Collection<UUID> references);

    /** Removes what is not sent yet, and the address from all that is finished. */
    void erase(Collection<UUID> references);

    /** Reverses {@link #draft}. It returns nothing if the contents have another shape, or cannot be read. */
    <T> Optional<T> parse(Mail mail, Class<T> type);
}
