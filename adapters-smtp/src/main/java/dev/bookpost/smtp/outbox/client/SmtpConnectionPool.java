package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.LoginGate;
import dev.bookpost.domain.outbox.runtime.IncompatibleLibraryError;
import dev.bookpost.domain.outbox.runtime.ThreadLoop;
import dev.bookpost.smtp.outbox.OAuthTokens;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends finished messages over connections that stay open, and closes any connection that runs out of time.
 *
 * <p>A connection is closed once it has been idle for a send deadline.
 *
 * <p>While one connection tests the login at the {@link LoginGate}, the others wait for up to a quarter of the
 * send deadline.
 */
@NullMarked
final class SmtpConnectionPool implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SmtpConnectionPool.class);
    private static final long CHECK_EVERY_MILLIS = 100;

    private record Send(Mail email, long deadline, BooleanSupplier mayKeepWaiting) {}

    private final Relay relay;
    private final @Nullable EmailAddress sender;
    private final Duration timeout;
    private final SmtpOptions options;
    private final SmtpProvider provider;
    private final Pipelining pipelining;
    private final LongSupplier nanoTime;
    private final Session session;
    private final LoginGate logins;
    private final Deque<SmtpConnection> idle = new ConcurrentLinkedDeque<>();
    private final Map<SmtpConnection, Send> busy = new ConcurrentHashMap<>();
    private final AtomicInteger callers = new AtomicInteger();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private boolean isWatched;
    private volatile boolean closed;

    SmtpConnectionPool(
            Relay relay,
            @Nullable EmailAddress sender,
            Duration timeout,
            SmtpOptions options,
            SmtpProvider provider,
            Pipelining pipelining,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.pipelining = pipelining;
        this.provider = provider;
        this.relay = relay;
        this.sender = options.envelopeFrom() == null ? sender : options.envelopeFrom();
        this.timeout = timeout;
        this.options = options;
        logins = new LoginGate(timeout.dividedBy(4));
        Properties properties = new Properties();
        if (this.sender != null) {
            properties.setProperty("mail.smtp.from", this.sender.value());
        }
        if (sender != null) {
            properties.setProperty("mail.smtp.localhost", sender.domain()); // avoids looking up this machine's name
        }
        provider.ehloName().ifPresent(name -> properties.setProperty("mail.smtp.localhost", name));
        properties.setProperty("mail.smtp.quitwait", "false");
        properties.setProperty("mail.smtp.ssl.protocols", "TLSv1.3 TLSv1.2");
        properties.setProperty(
                "mail.smtp.starttls.required", String.valueOf(relay.security() == Relay.Security.STARTTLS));
        properties.put("mail.smtp.ssl.socketFactory", new SmtpSocket.TlsFactory(options.tls()));
        options.client().applyTo(properties);
        if (options.oauth() != null) {
            properties.setProperty("mail.smtp.auth.mechanisms", "XOAUTH2");
        }
        session = Session.getInstance(properties);
    }

    /** Whether this address, in any spelling, is the configured envelope sender. */
    boolean hasEnvelopeSender(String address) {
        return sender != null && sender.value().equalsIgnoreCase(address);
    }

    SendOutcome send(AddressedMessage message, SendRequest request) {
        callers.incrementAndGet();
        try {
            if (closed) {
                return new NotStarted();
            }
            if (!ensureWatchdog()) {
                return new Unreachable(new Reply(0, "Cannot connect to " + relay + ": no thread can be started"));
            }
            Send send = new Send(request.mail(), nanoTime.getAsLong() + timeout.toNanos(), request.mayKeepWaiting());
            SmtpConnection kept = idle.pollFirst();
            SendOutcome outcome = kept == null ? null : sendOn(kept, message, send);
            if (outcome != null && !isTokenRejected(outcome)) {
                return outcome;
            }
            return relay.user() == null
                    ? sendOnNewConnection(message, send, () -> {})
                    : logins.pass(onLogin -> new SendReceipt(logInAndSend(message, send, onLogin)))
                            .outcome();
        } finally {
            callers.decrementAndGet();
        }
    }

    /** A stored OAuth token may have been revoked before it expired, so the email then tries a new one. */
    private SendOutcome logInAndSend(AddressedMessage message, Send send, Runnable onLogin) {
        OAuthTokens oauth = options.oauth();
        boolean hadToken = oauth != null && oauth.hasToken();
        SendOutcome outcome = sendOnNewConnection(message, send, onLogin);
        if (oauth == null || !isTokenRejected(outcome)) {
            return outcome;
        }
        oauth.invalidate();
        if (hadToken) {
            outcome = sendOnNewConnection(message, send, onLogin);
        }
        if (isTokenRejected(outcome)) {
            oauth.invalidate();
        }
        return outcome;
    }

    private boolean isTokenRejected(SendOutcome outcome) {
        return options.oauth() != null
                && switch (outcome) {
                    case Unreachable failed ->
                        failed.why() == RelayState.PASSWORD_REFUSED
                                && failed.reply().code() > 0;
                    case Rejected rejected ->
                        rejected.cause() == RejectionCause.AUTHENTICATION && !rejected.atRecipient();
                    default -> false;
                };
    }

    private SendOutcome sendOnNewConnection(AddressedMessage message, Send send, Runnable onLogin) {
        // Token requests and connects block, so they need the deadline on the system's clock.
        long deadline = System.nanoTime() + (send.deadline() - nanoTime.getAsLong());
        Relay account = relay;
        OAuthTokens oauth = options.oauth();
        if (oauth != null) {
            try {
                account = new Relay(relay.host(), relay.port(), relay.security(), relay.user(), oauth.get(deadline));
            } catch (IOException e) {
                return OAuthTokens.outcomeOf(e);
            }
        }
        try {
            SendOutcome outcome = sendOn(connect(account, deadline, onLogin), message, send);
            // Only once, without pipelining.
            return outcome == null ? sendOnNewConnection(message, send, onLogin) : outcome;
        } catch (IOException e) {
            return new Unreachable(new Reply(0, "Cannot connect to " + relay + ": " + e.getMessage()));
        }
    }

    private SmtpConnection connect(Relay account, long deadline, Runnable onLogin) throws IOException {
        try {
            SmtpSocket socket = relay.connect(deadline, options.client().localAddress());
            return new SmtpConnection(
                    session, account, sender, socket, options.client().announcesUtf8(), nanoTime, () -> {
                        warnIfUnprotected(socket);
                        onLogin.run();
                    });
        } catch (LinkageError e) {
            throw new IncompatibleLibraryError(e);
        }
    }

    private void warnIfUnprotected(SmtpSocket socket) {
        if (options.client().triesStartTls() && !socket.isEncrypted() && !hasWarned.getAndSet(true)) {
            log.warn(
                    "The login to {} is unencrypted, because that server does not offer STARTTLS. Others on the network can read it",
                    relay);
        }
    }

    /** Returns null if the email needs another connection, and there is still time to open one. */
    private @Nullable SendOutcome sendOn(SmtpConnection connection, AddressedMessage message, Send send) {
        busy.put(connection, send);
        Exception failure = null;
        try {
            connection.send(message, send.email(), pipelining.isAllowedFor(send.email()));
        } catch (IOException | MessagingException | RuntimeException e) {
            failure = e;
        } catch (Error e) {
            busy.remove(connection, send);
            connection.abort(); // or the server would keep waiting for the rest of the message
            throw e instanceof LinkageError linkage && !connection.hasEndedMessage()
                    ? new IncompatibleLibraryError(linkage)
                    : e;
        }
        SendOutcome outcome = connection.finish(message, failure);
        SendOutcome result = review(connection, send, outcome, failure);
        release(connection, send, ConnectionRules.mayKeepConnection(outcome));
        return result;
    }

    /** Returns the outcome, unless the connection's age or pipelining may have caused it. See {@link #sendOn}. */
    private @Nullable SendOutcome review(
            SmtpConnection connection, Send send, SendOutcome outcome, @Nullable Exception failure) {
        long timeLeft = send.deadline() - nanoTime.getAsLong();
        if (outcome instanceof Unreachable && connection.isWornOut() && timeLeft > 0) {
            return null;
        }
        boolean hasTimeToRepeat = timeLeft > timeout.toNanos() / 2;
        if (connection.hasUnclearFailure()) {
            pipelining.onUnclearFailure(send.email().id());
            log.info(
                    "Suspending SMTP pipelining to {}, after this failure: {}",
                    relay,
                    outcome.reply().redacted());
            return hasTimeToRepeat ? null : new NotStarted();
        }
        if (connection.hasTestedPipelining()) {
            pipelining.onResult(send.email().id(), outcome);
        }
        return hasTimeToRepeat && connection.mayBeStale(outcome, failure) ? null : outcome;
    }

    private void release(SmtpConnection connection, Send send, boolean mayKeep) {
        if (!busy.remove(connection, send) || connection.hasUnclearFailure() || !connection.isReusable()) {
            connection.abort();
        } else if (!mayKeep || connection.hasReachedLimitOf(provider)) {
            connection.close();
        } else {
            idle.addFirst(connection); // another thread may use it from here on
            if (closed) {
                closeIdleConnections();
            }
        }
    }

    /** The watchdog runs only while there are connections. Returns false if it cannot be started. */
    private synchronized boolean ensureWatchdog() {
        try {
            if (!isWatched) {
                Thread.ofPlatform().daemon().name("relay-watchdog").start(this::watch);
                isWatched = true;
            }
        } catch (OutOfMemoryError e) {
            log.debug("Could not start the SMTP watchdog", e);
        }
        return isWatched;
    }

    private synchronized boolean keepsWatching() {
        isWatched = callers.get() > 0 || !idle.isEmpty();
        return isWatched;
    }

    private void watch() {
        ThreadLoop.repeat(this::checkConnections, e -> log.warn("Could not check the SMTP connections", e));
    }

    /** Returns whether there may be anything to check later. */
    private boolean checkConnections() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_EVERY_MILLIS));
        busy.forEach((connection, send) -> {
            if (isOverdue(connection, send) && busy.remove(connection, send)) {
                connection.abort();
            }
        });
        closeIdleConnections();
        return keepsWatching();
    }

    private boolean isOverdue(SmtpConnection connection, Send send) {
        if (nanoTime.getAsLong() - send.deadline() < 0) {
            return false;
        }
        return !connection.awaitsFinalReplyWithin(options.finalReplyTimeout())
                || !send.mayKeepWaiting().getAsBoolean();
    }

    private void closeIdleConnections() {
        for (SmtpConnection connection : List.copyOf(idle)) {
            if ((closed || connection.isUnusedFor(timeout)) && idle.remove(connection)) {
                connection.close();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        closeIdleConnections();
    }
}
