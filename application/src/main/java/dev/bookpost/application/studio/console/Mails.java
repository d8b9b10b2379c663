package dev.bookpost.application.studio.console;

import dev.bookpost.application.outbox.operations.DeadBatches;
import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.BulkResult;
import dev.bookpost.domain.outbox.DelayedEmails;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.domain.outbox.providers.ProviderCheck;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository.DeadFilter;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.MemberQuery;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** What operators see of all mails, and do with them. */
public record Mails(Transactions transactions, MailPreview preview, RelayCheck relayCheck) {
    private static final int MOST_MEMBERS = 500;

    public Page<TrackedMail> search(Member reader, EmailQuery query, Page.Request page) {
        return as(reader, operations -> operations.emails().search(query, page));
    }

    /**
     * For filters.
     *
     * @param text a part of a member's name, address or telephone number, or the beginning of any address; null: any
     */
    public List<String> recipients(Member reader, String text) {
        Access.toRead(reader);
        if (text != null && EmailAddress.parse(text).isPresent()) {
            return exactRecipients(reader, text);
        }
        return text == null ? null : transactions.call(tx -> Stream.concat(
                        Stream.of(text.toLowerCase(Locale.ROOT) + "*"),
                        tx.members().search(text, new Page.Request(null, MOST_MEMBERS)).items().stream()
                                .map(member -> member.email().value()))
                .toList());
    }

    /**
     * Resolves a search for a bulk action, which must not act on near matches.
     *
     * @throws Refusal unless the text is a whole address, or the whole name or phone number of a member
     */
    public List<String> exactRecipients(Member reader, String text) {
        Access.toRead(reader);
        Optional<EmailAddress> address = EmailAddress.parse(text);
        if (address.isPresent()) {
            return List.of(address.get().value());
        }
        List<String> exact = transactions.call(tx -> tx.members().search(text, new Page.Request(null, MOST_MEMBERS)))
                .items().stream()
                .filter(new MemberQuery(text)::matchesExactly)
                .map(member -> member.email().value())
                .toList();
        new Faults().unless(!exact.isEmpty(), "q", "fault.search.inexact").refuse();
        return exact;
    }

    public Overview overview(Member reader, Instant since) {
        return as(reader, operations -> operations.status().overview(since));
    }

    public DelayedEmails delayed(Member reader) {
        return as(reader, operations -> operations.status().delayed());
    }

    public TrackedMail get(Member reader, UUID id) {
        return as(reader, operations -> operations.emails().find(id)).orElseThrow(Refusal::notFound);
    }

    /** Returns the JSON contents of an unfinished email, with its tokens masked, unless they are hidden from the reader. */
    public Optional<String> payload(Member reader, UUID id) {
        return hidesContents(reader, id) ? Optional.empty() : contents(reader, id).map(Mail::contents);
    }

    /** Whether the email still has contents, but this reader may not see them. */
    public boolean hidesContents(Member reader, UUID id) {
        return as(reader, operations -> operations.details().hidesContents(id));
    }

    private Optional<Mail> contents(Member reader, UUID id) {
        return as(reader, operations -> operations.details().contents(id));
    }

    public String preview(Member reader, UUID id, MailPreview.Part part) {
        return contents(reader, id).flatMap(mail -> preview.show(mail, part)).orElseThrow(Refusal::notFound);
    }

    /**
     * Sends a dead mail again. A mail that joins its group at the same moment may overtake it.
     *
     * @param lift its address exists, whatever a relay has said
     */
    public TrackedMail requeue(Member actor, UUID id, boolean lift) {
        StaffOperations.requireDone(as(actor, operations -> operations.control().requeue(id, lift)));
        return get(actor, id);
    }

    public TrackedMail discard(Member actor, UUID id) {
        StaffOperations.requireDone(as(actor, operations -> operations.control().discard(id)));
        return get(actor, id);
    }

    /** @param skipped those that would be refused one by one */
    public record Requeued(int matched, int requeued, int skipped) {}

    /** Considers at most {@code limit} emails, oldest first. */
    public Requeued requeue(Member actor, DeadFilter filter, boolean dryRun, int limit) {
        BulkResult result = as(actor, operations -> new DeadBatches(filter).requeue(operations, dryRun, limit));
        return new Requeued(result.matched(), result.done(), result.matched() - result.done());
    }

    /** The result of a bulk discard, or what it would be in a dry run. */
    public record Discarded(int matched, int discarded) {}

    /** Discards at most {@code limit} emails, oldest first. */
    public Discarded discard(Member actor, DeadFilter filter, boolean dryRun, int limit) {
        BulkResult result = as(actor, operations -> new DeadBatches(filter).discard(operations, dryRun, limit));
        return new Discarded(result.matched(), result.done());
    }

    private <R> R as(Member member, Function<Operations, R> work) {
        return new StaffOperations(transactions).as(member, work);
    }

    public Deliveries deliveries() {
        return new Deliveries(transactions);
    }

    /** Sends the operator a test email through each provider. */
    public List<ProviderCheck> checkProviders(Member operator) {
        Access.toChange(operator);
        return relayCheck.runAll(operator.email(), operator.locale());
    }

    public Stats stats(Member reader) {
        return as(reader, operations -> operations.status().stats());
    }

    public Stats setPaused(Member actor, boolean paused) {
        return as(actor, operations -> {
            operations.control().setPaused(paused);
            return operations.status().stats();
        });
    }

    public Page<Suppression> suppressions(Member reader, Page.Request page) {
        return as(reader, operations -> operations.suppressed().list(page));
    }

    public void liftSuppression(Member actor, String address) {
        Access.toChange(actor);
        EmailAddress.parseAnyHost(address)
                .filter(parsed -> as(actor, operations -> operations.suppressed().lift(parsed)))
                .orElseThrow(Refusal::notFound);
    }
}
