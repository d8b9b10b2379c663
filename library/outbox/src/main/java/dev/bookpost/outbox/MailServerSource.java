package dev.bookpost.outbox;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Supplies a mail server that can change while the application runs, such as one that an administrator saves in the database.
 * Give it to {@link MailOutboxBuilder#smtpSource}, or declare it as a bean in Spring Boot.
 *
 * <p>All emails use the current server, including those that are already queued. So it cannot choose a server for each tenant.
 *
 * <p>The source is called on a background thread, outside any transaction, and its answer is reused for three seconds. If it returns
 * nothing, throws or takes over five seconds, emails wait or take the fallback. There is no further call until it returns. A lost reply
 * can cause a duplicate even with Resend, because the retry may reach another account.
 *
 * <p>The source must be ready at {@code open()} or {@code start()}, or in Spring Boot before the runners. New TLS or OAuth
 * objects with otherwise equal settings are used after the next failure. They end no pause, because repeated failed logins
 * can get your host banned.
 *
 * <p>The outbox never follows a sender's setters by itself, because code that calls them for each tenant would send one
 * tenant's emails through another's account.
 */
@NullMarked
@FunctionalInterface
public interface MailServerSource {
    /**
     * Returns the server, or nothing if none is configured. It is called on a background thread, outside any transaction, every
     * few seconds while there are emails to send. If it returns nothing, throws or hangs, they wait as they do during an outage.
     */
    Optional<MailServer> current();
}
