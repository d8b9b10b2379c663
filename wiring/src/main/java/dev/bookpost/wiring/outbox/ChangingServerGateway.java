package dev.bookpost.wiring.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.wiring.outbox.ServerSource.Answer;
import dev.bookpost.wiring.outbox.ServerSource.Server;
import dev.bookpost.wiring.outbox.ServerSource.Unavailable;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends through whichever mail server a {@link ServerSource} currently names. It never claims to recognise repeats, because the
 * next try may reach another account.
 *
 * <p>Normally the sends themselves ask the source. But a wrong password, for example, pauses them for minutes. So after a failure,
 * {@link #settingsRevision} asks in the background for as long as emails wait, and a corrected password ends the pause.
 */
@NullMarked
final class ChangingServerGateway implements MailGateway, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ChangingServerGateway.class);
    private static final SendReceipt NOT_STARTED = new SendReceipt(new SendOutcome.NotStarted());

    private record Connected(Server server, SmtpMailGateway gateway) {}

    private final ServerLookup lookup;
    private final InstantSource clock;
    private final Function<Server, SmtpMailGateway> connect;
    private final BooleanSupplier hasEmails;
    private final boolean mayCombine;
    private final AtomicLong revision = new AtomicLong();
    private final Object asking = new Object();
    private volatile @Nullable Connected current;
    /** Whether an email has failed because the source gave no server. Any server then ends that pause. */
    private volatile boolean awaitsServer;

    private volatile boolean lastSendFailed;
    /** True from a failure until a query finds no emails. A send that works does not end it, as others may still be held. */
    private volatile boolean mayHaveWaitingEmails;

    private volatile boolean closed;
    private CompletableFuture<Instant> lastWatch = CompletableFuture.completedFuture(Instant.EPOCH);

    /** @param hasEmails whether any emails are due or held. It may use the database */
    ChangingServerGateway(
            ServerSource source,
            Function<Server, SmtpMailGateway> connect,
            BooleanSupplier hasEmails,
            boolean mayCombine) {
        lookup = new ServerLookup(source);
        clock = source.clock();
        this.connect = connect;
        this.hasEmails = hasEmails;
        this.mayCombine = mayCombine;
    }

    @Override
    public SendOutcome send(Mail mail) {
        return submit(new SendRequest(mail, () -> false)).outcome();
    }

    @Override
    public SendReceipt submit(SendRequest request) {
        return attempt(1, gateway -> List.of(gateway.submit(request))).getFirst();
    }

    @Override
    public boolean combines(Mail mail) {
        Connected used = current;
        return used == null ? mayCombine : used.gateway().combines(mail);
    }

    @Override
    public List<SendReceipt> submitTogether(List<SendRequest> siblings) {
        return attempt(
                siblings.size(),
                gateway -> gateway.combines(siblings.getFirst().mail())
                        ? gateway.submitTogether(siblings)
                        : Collections.nCopies(siblings.size(), NOT_STARTED));
    }

    private List<SendReceipt> attempt(int emails, Function<SmtpMailGateway, List<SendReceipt>> send) {
        List<SendReceipt> unsent = new ArrayList<>(Collections.nCopies(emails, NOT_STARTED));
        if (refresh() instanceof Unavailable(Reply reply)) {
            awaitsServer = true;
            onFailure();
            unsent.set(0, new SendReceipt(new SendOutcome.Unreachable(reply)));
            return unsent;
        }
        Connected used = current;
        return used == null
                ? unsent
                : send.apply(used.gateway()).stream()
                        .map(receipt -> review(receipt, used.server()))
                        .toList();
    }

    /** A refusal from a server that has been replaced meanwhile is dropped, or it would pause the new one. */
    private SendReceipt review(SendReceipt receipt, Server used) {
        SendOutcome outcome = receipt.outcome();
        if (outcome instanceof SendOutcome.Delivered) {
            lastSendFailed = false;
        } else if (outcome instanceof SendOutcome.Unreachable || outcome instanceof SendOutcome.Rejected) {
            Connected now = current;
            boolean mayHaveArrived = outcome instanceof SendOutcome.Rejected rejected && rejected.uncertain();
            if (!mayHaveArrived && now != null && !now.server().hasSettingsOf(used)) {
                return NOT_STARTED;
            }
            onFailure();
        }
        return receipt;
    }

    private void onFailure() {
        lastSendFailed = true;
        mayHaveWaitingEmails = true;
    }

    /** Follows the source's answer, and returns it. The lock keeps an older answer from replacing a newer one. */
    private Answer refresh() {
        synchronized (asking) {
            Answer answer = lookup.get();
            if (answer instanceof Server server) {
                follow(server);
            }
            return answer;
        }
    }

    private void follow(Server server) {
        Connected old = current;
        boolean hasChanged = old != null && !old.server().hasSettingsOf(server);
        // New TLS or OAuth objects may be the fix for a failure, but are no reason to close connections that work.
        if (old == null || hasChanged || (lastSendFailed && !old.server().equals(server))) {
            Connected next = new Connected(server, connect.apply(server));
            current = next;
            if (closed) {
                next.gateway().close();
            }
            if (old != null) {
                old.gateway().close(); // sends in flight still finish
            }
        }
        if (hasChanged || awaitsServer) {
            log.info(
                    "Emails are now sent through {}, with the current settings of the MailServerSource",
                    server.relay());
            awaitsServer = false;
            revision.incrementAndGet();
        }
    }

    @Override
    public synchronized long settingsRevision(boolean hasPause) {
        // An email that arrives during a pause causes no send, so only a query finds it.
        if ((mayHaveWaitingEmails || hasPause) && lastWatch.isDone() && lookup.isStale(lastWatch.join())) {
            lastWatch = CompletableFuture.runAsync(
                            this::watch,
                            task -> ServerLookup.THREADS.newThread(task).start())
                    .handle((_, failure) -> {
                        if (failure != null) {
                            mayHaveWaitingEmails = true;
                            log.debug("Could not check whether the mail server has changed", failure);
                        }
                        return clock.instant();
                    });
        }
        return revision.get();
    }

    private void watch() {
        mayHaveWaitingEmails = false; // before the query, so that a failure during it is not forgotten
        if (!closed && hasEmails.getAsBoolean()) {
            mayHaveWaitingEmails = true;
            refresh();
        }
    }

    @Override
    public void close() {
        closed = true;
        Connected used = current;
        if (used != null) {
            used.gateway().close();
        }
    }
}
