package dev.bookpost.testkit;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.application.outbox.dispatch.Providers;
import dev.bookpost.application.outbox.dispatch.SendDueUseCase;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.contents.NewMessage;
import dev.bookpost.domain.outbox.contents.References;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.rules.RequeueRule;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ValidatedEmails;
import dev.bookpost.smtp.outbox.payload.Payloads;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A {@link MailOutbox} for unit tests, with the real validation and retry rules and no database. Nothing is sent until
 * {@link #sendDue} is called. After a temporary rejection, an email is retried in a minute, and its third failure
 * makes it dead.
 *
 * <p>It ignores the connection, which can be null, so a rollback does not remove an email. It has no default sender and
 * requires none. The {@linkplain dev.bookpost.testkit package overview} has an example.
 */
@NullMarked
public final class InMemoryMailOutbox implements MailOutbox {

    private static final MailRules RULES = new MailRules(Duration.ofMinutes(1), 3, Duration.ofMinutes(1));

    private record Entry(UUID id, int seq, NewMessage message, Instant enqueuedAt) {

        /** The siblings of one message share the very same contents, or the source of a complete message. */
        @SuppressWarnings("ReferenceEquality") // two messages may be equal
        boolean isSiblingOf(Entry other) {
            MessageContent content = message.content();
            MessageContent others = other.message().content();
            return (content == others
                            || (content.mime() != null && content.mime().equals(others.mime())))
                    && !message.recipient().equals(other.message().recipient());
        }
    }

    private final InMemoryOutbox store;
    private final MailGateway gateway;
    private final Map<UUID, Entry> entries = new LinkedHashMap<>();
    private final Map<String, UUID> byDedupKey = new HashMap<>();
    private final Map<UUID, Instant> finishedAt = new HashMap<>();

    /**
     * Creates an empty outbox.
     *
     * @param gateway receives the emails, and is usually a {@link RecordingGateway}
     * @param now the initial time, which only {@link #advance} changes
     */
    public InMemoryMailOutbox(MailGateway gateway, Instant now) {
        this.gateway = gateway;
        store = new InMemoryOutbox(now);
    }

    /** Moves the clock forward, which makes scheduled emails and retries due. It does not send them. */
    public void advance(Duration time) {
        store.advance(time);
    }

    @Override
    public synchronized UUID enqueue(@Nullable Connection connection, OutgoingEmail email) {
        List<NewMessage> siblings = ValidatedEmails.of(email);
        UUID earlier = byDedupKey.get(siblings.getFirst().dedupKey());
        return earlier != null
                ? earlier
                : siblings.stream().map(this::addOnce).toList().getFirst();
    }

    private UUID addOnce(NewMessage message) {
        String key = message.dedupKey();
        return key == null ? add(message) : byDedupKey.computeIfAbsent(key, unused -> add(message));
    }

    private UUID add(NewMessage message) {
        UUID reference =
                Optional.ofNullable(message.reference()).map(References::toId).orElseGet(UUID::randomUUID);
        NewMail mail = new NewMail(
                message.kind(),
                reference,
                message.group(),
                message.recipient(),
                Locale.ENGLISH,
                message.content(),
                message.dueAt(),
                message.expiresAt(),
                message.bulk());
        UUID id = store.add(mail, Payloads.write(message.content()));
        entries.put(id, new Entry(id, entries.size(), message, store.now()));
        return id;
    }

    @Override
    public synchronized boolean withdraw(@Nullable Connection connection, UUID id) {
        boolean isUnfinished = entries.containsKey(id) && !finishedAt.containsKey(id);
        if (isUnfinished) {
            setState(id, MailState.WITHDRAWN);
            finishedAt.put(id, store.now());
        }
        return isUnfinished;
    }

    @Override
    public synchronized boolean requeue(UUID id) {
        Entry entry = entries.get(id);
        if (entry == null || store.get(id).progress().state() != MailState.DEAD) {
            return false;
        }
        Mail mail = store.get(id);
        String group = entry.message().group();
        boolean hasLaterEmail = group != null
                && entries.values().stream()
                        .filter(other -> other.seq() > entry.seq() && !other.isSiblingOf(entry))
                        .anyMatch(other -> group.equals(other.message().group()));
        if (RequeueRule.objection(mail.expiresAt(), store.now(), hasLaterEmail, store.isSuppressed(mail.recipient()))
                .isPresent()) {
            return false;
        }
        setState(id, MailState.PENDING);
        return true;
    }

    private void setState(UUID id, MailState state) {
        Mail mail = store.get(id);
        boolean uncertain = mail.progress().uncertain();
        store.save(List.of(mail.with(new MailProgress(state, null, null, Duration.ZERO, 0, null, uncertain))));
    }

    @Override
    public synchronized Optional<TrackedMail> status(UUID id) {
        return Optional.ofNullable(entries.get(id)).map(this::track);
    }

    @Override
    public synchronized List<TrackedMail> findByReference(String reference) {
        return entries.values().stream()
                .filter(entry -> reference.equals(entry.message().reference()))
                .map(this::track)
                .toList();
    }

    private TrackedMail track(Entry entry) {
        Mail mail = store.get(entry.id());
        MailProgress progress = mail.progress();
        return new TrackedMail(
                mail.id(),
                entry.seq(),
                mail.kind(),
                mail.reference(),
                entry.message().group(),
                mail.recipient(),
                mail.locale(),
                progress.state(),
                progress.reason(),
                progress.attempts(),
                progress.uncertain(),
                entry.enqueuedAt(),
                progress.state() == MailState.PENDING ? store.nextAttemptAt(mail.id()) : null,
                finishedAt.get(mail.id()),
                mail.log(),
                null,
                mail.dueAt(),
                entry.message().reference());
    }

    @Override
    public synchronized int sendDue() {
        int sent = new SendDueUseCase(store, RULES, DispatcherSettings.DEFAULT, new DispatchObserver() {})
                .run(Providers.unnamed(gateway), null);
        for (UUID id : entries.keySet()) {
            MailState state = store.get(id).progress().state();
            if (state != MailState.PENDING && state != MailState.DEAD) {
                finishedAt.putIfAbsent(id, store.now());
            }
        }
        return sent;
    }

    /** Does nothing, because there is no background thread. */
    @Override
    public void wakeUp() {}

    /** Does nothing, because there is nothing to release. */
    @Override
    public void close() {}
}
