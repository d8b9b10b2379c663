package dev.bookpost.application.outbox.operations;

import dev.bookpost.application.outbox.events.FailureEvents;
import dev.bookpost.domain.outbox.capture.MailPreview;
import dev.bookpost.domain.outbox.search.EmailQuery;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one operator can see of the outbox and do with it. The console, the HTTP API, commands and the library all use it.
 * Each activity has a class of its own, which this one hands out.
 *
 * @param events hears of the emails that an action discards
 */
@NullMarked
public record Operations(OperatorTransactions transactions, Operator operator, FailureEvents events) {

    static final int BATCH = 500;

    /** How many emails or actions a page lists, where it shows only the first few. */
    public static final int MOST_SHOWN = 20;

    public Operations(OperatorTransactions transactions, Operator operator) {
        this(transactions, operator, FailureEvents.NONE);
    }

    public EmailQueries emails() {
        return new EmailQueries(transactions, operator);
    }

    public EmailDetails details() {
        return new EmailDetails(transactions, operator);
    }

    public OutboxStatus status() {
        return new OutboxStatus(transactions);
    }

    public QueueControl control() {
        return new QueueControl(this);
    }

    public HandOvers handOvers() {
        return new HandOvers(this);
    }

    public ActionLog log() {
        return new ActionLog(transactions, operator);
    }

    public CapturedInbox inbox(MailPreview preview) {
        return new CapturedInbox(this, preview);
    }

    /** Returns the queries for emails that were lost. */
    public LossQueries losses() {
        return new LossQueries(transactions);
    }

    public SuppressedAddresses suppressed() {
        return new SuppressedAddresses(transactions, operator);
    }

    /** Selects the addresses that were suppressed in this period. */
    public BulkUnblock bulkUnblock(Instant since, Instant upTo) {
        return new BulkUnblock(this, since, upTo);
    }

    /** Returns the database's clock, by which emails die. */
    public Instant now() {
        return transactions.manage(OperatorRepository::now);
    }

    /** Selects the queued emails that match the query, and the subject unless that is null. */
    public QueuedEmails queued(EmailQuery query, @Nullable SubjectFilter subject) {
        return new QueuedEmails(this, query, subject);
    }

    <R> R change(Function<OperatorRepository, R> work) {
        operator.requireMayChange();
        return transactions.manage(work);
    }
}
